import { expect, onTestFinished, test } from 'vitest';
import { limits } from '../../src/config/limits.ts';
import { createMemoryLog } from '../../src/events/memory-log.ts';
import { createUrlSigner } from '../../src/media/signed-urls.ts';
import { eventTypes } from '../../src/network/events.ts';
import { membersOnlyStream } from '../../src/network/instance/members-only/events.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { createManualClock } from '../support/manual-clock.ts';
import { CurrentSettings } from '../../src/network/model/settings/current-settings.ts';
import { membersOnlyOf, membersOnlySetting } from '../../src/network/instance/members-only/setting.ts';

test('a gateway is closed until it has read the log, and notices a change without a database or a subscription', async () => {
  const [log, clock, stopping] = [createMemoryLog({ eventTypes, random: systemRandom }), createManualClock(), new AbortController()];
  onTestFinished(() => stopping.abort());
  const settings = new CurrentSettings({ log, clock }, [membersOnlySetting]);
  const membersOnly = membersOnlyOf(settings);
  void settings.poll(stopping.signal);
  expect(membersOnly.isOn).toBe(true);
  await clock.advance(limits.siteSettingsPollMs);
  expect(membersOnly.isOn).toBe(false);

  const head = await log.append(membersOnlyStream, 'no-stream', { time: 1, events: [{ type: 'MembersOnlyDisabled' }] });
  await log.append(membersOnlyStream, head, { time: 2, events: [{ type: 'MembersOnlyEnabled' }] });
  await clock.advance(limits.siteSettingsPollMs);
  expect(membersOnly.isOn).toBe(true);

  // Neither a late message nor an outage opens it again.
  await settings.publish((await log.commitAt(head.position))!);
  await log.close();
  await clock.advance(limits.siteSettingsPollMs);
  expect(membersOnly.isOn).toBe(true);
});

test('a media signature is constant for one period, and expires after the next', async () => {
  const periodMs = limits.memberMediaUrlDays * 24 * 3_600_000;
  const clock = createManualClock(3_000 * periodMs);
  const signer = createUrlSigner('secret', clock);
  const first = signer.signForPeriod('image');
  await clock.advance(periodMs - 1);
  expect(signer.signForPeriod('image')).toBe(first);
  await clock.advance(periodMs);
  expect(signer.verify('image', first)).toBe(true);
  await clock.advance(1);
  expect([first, signer.signForPeriod('image')].map((signature) => signer.verify('image', signature))).toEqual([false, true]);
});
