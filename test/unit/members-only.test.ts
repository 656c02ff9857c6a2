import { expect, onTestFinished, test } from 'vitest';
import { limits } from '../../src/config/limits.ts';
import { createMemoryLog } from '../../src/events/memory-log.ts';
import { createUrlSigner } from '../../src/media/signed-urls.ts';
import { eventTypes } from '../../src/network/events.ts';
import { membersOnlyStream } from '../../src/network/instance/members-only/events.ts';
import { MembersOnlyWatcher } from '../../src/network/instance/members-only/watcher.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { createManualClock } from '../support/manual-clock.ts';

test('a gateway is closed until it has read the log, and notices a change without a database or a subscription', async () => {
  const [log, clock, stopping] = [createMemoryLog({ eventTypes, random: systemRandom }), createManualClock(), new AbortController()];
  onTestFinished(() => stopping.abort());
  const watcher = new MembersOnlyWatcher({ log, clock });
  void watcher.poll(stopping.signal);
  expect(watcher.isOn).toBe(true);
  await clock.advance(limits.membersOnlyPollMs);
  expect(watcher.isOn).toBe(false);

  await log.append(membersOnlyStream, 'no-stream', { time: 1, events: [{ type: 'MembersOnlyEnabled' }] });
  await clock.advance(limits.membersOnlyPollMs);
  expect(watcher.isOn).toBe(true);

  // Neither a late message nor an outage opens it again.
  await watcher.broadcast({ isOn: false, commit: 0 });
  await log.close();
  await clock.advance(limits.membersOnlyPollMs);
  expect(watcher.isOn).toBe(true);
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
