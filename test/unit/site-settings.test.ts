import { expect, test } from 'vitest';
import { LogUnavailable } from '../../src/events/event-log.ts';
import { createMemoryLog } from '../../src/events/memory-log.ts';
import { eventTypes } from '../../src/network/events.ts';
import { domainRulesSetting } from '../../src/network/federation/stores/domains/rules.ts';
import { appointments } from '../../src/network/identity/roles/appointments.ts';
import { requirement } from '../../src/network/extension/rule/requirement.ts';
import { membersOnlySetting } from '../../src/network/instance/members-only/setting.ts';
import { CurrentSettings } from '../../src/network/model/settings/current-settings.ts';
import { FollowedSetting, SiteSetting } from '../../src/network/model/settings/site-setting.ts';
import type { SystemCommit } from '../../src/network/model/settings/system-stream.ts';
import { followedSettings, openSystemStreams } from '../../src/network/system-streams.ts';
import { seededRandom } from '../../src/platform/random.ts';
import { createManualClock } from '../support/manual-clock.ts';

const domains = new FollowedSetting({
  stream: domainRulesSetting.stream,
  events: ['DomainRuleRemoved'],
  initial: [] as readonly string[],
  untilLoaded: ['unknown'],
  evolve: (all, events) => [...all, ...events.map(({ domain }) => domain)],
});
const add = (domain: string) => [{ type: 'DomainRuleRemoved', domain } as const];

/** The database is a stand-in without checkpoints. `about-registration-export.test.ts` tests a truncated log with a real one. */
function setUp(understands = (_generation: number) => true) {
  const [log, clock] = [createMemoryLog({ eventTypes, random: seededRandom(1) }), createManualClock()];
  const commits: SystemCommit[] = [];
  const streams = openSystemStreams({ log, clock, database: { query: async () => [] } }, { understands });
  return { log, clock, commits, ports: { ...streams, onAppended: async (commit: SystemCommit) => void commits.push(commit) } };
}

test('concurrent changes are each decided on the value that they replace', async () => {
  const { log, ports } = setUp();
  await Promise.all([1, 2, 3].map(() => domains.change(ports, ({ length }) => add(`after ${length}`))));
  expect(await domains.read(log)).toEqual({ value: ['after 0', 'after 1', 'after 2'], commit: 3, revision: 3 });
  expect(await domains.change(ports, () => [])).toMatchObject({ commit: 3 });
});

test('a change waits until every node can read its event', async () => {
  const { log, ports } = setUp((generation) => generation < eventTypes.DomainRuleRemoved.generation);
  await expect(domains.change(ports, () => add('a'))).rejects.toThrow('upgrade all nodes first');
  expect(await log.tail()).toBeUndefined();
});

test('a setting that no feature lists cannot be changed, because verify would reject its events', async () => {
  const unlisted = new SiteSetting({ stream: 'unlisted', events: ['DomainRuleRemoved'], initial: '', fromLast: ({ domain }) => domain });
  await expect(unlisted.change(setUp().ports, () => add('a'))).rejects.toThrow('list its setting under "settings"');
});

test('an unknown event in the stream is an error, not a default', async () => {
  const { log, clock } = setUp();
  await log.append(membersOnlySetting.stream, 'no-stream', { time: 1, events: [{ type: 'OutboundAllowed' }] });
  const settings = new CurrentSettings({ log, clock }, [membersOnlySetting, domains]);
  await expect(settings.load()).rejects.toThrow(LogUnavailable);
  expect([settings.current(membersOnlySetting), settings.current(domains)]).toEqual([true, []]);
});

test('a gateway applies no change twice or out of order', async () => {
  const { log, clock, ports, commits } = setUp();
  for (const domain of ['a', 'b', 'c']) await domains.change(ports, () => add(domain));
  const settings = new CurrentSettings({ log, clock }, [domains]);
  const seen: string[] = [];
  settings.onChange(domains, (value) => seen.push(value.join('')));
  for (const index of [1, 0, 0, 2]) settings.apply([commits[index]!]);
  await settings.load();
  settings.apply(commits);
  expect(seen).toEqual(['a', 'abc']);
});

test('the settings that guard access deny it until they are loaded', () => {
  const settings = new CurrentSettings(setUp(), followedSettings);
  expect(settings.current(membersOnlySetting)).toBe(true);
  expect(settings.current(appointments)).toEqual([]);
  expect(settings.current(domainRulesSetting).allows('social.example')).toBe(false);
  expect(settings.current(requirement)).toBeUndefined();
});
