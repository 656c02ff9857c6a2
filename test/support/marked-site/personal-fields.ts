import { readConfig } from '../../../src/config/config.ts';
import type { RecordedCommit } from '../../../src/events/event-log.ts';
import type { LogId, StreamName } from '../../../src/events/ids.ts';
import { eventTypes } from '../../../src/network/events.ts';
import { findLocalCluster } from '../../../src/operations/cluster/local-cluster.ts';
import { openLogToRead, parseLogAddress } from '../../../src/operations/log-copy/log-address.ts';
import { readCommits } from '../../../src/operations/log-copy/read-commits.ts';
import { systemClock } from '../../../src/platform/clock.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { systemRandom } from '../../../src/platform/random.ts';
import type { Markers } from './markers.ts';
import type { Site } from './site.ts';

export interface PersonalValue {
  /** `Event.field` */
  readonly name: string;
  readonly field: string;
  readonly value: unknown;
  /** The owner of the event's stream. */
  readonly handle: string | undefined;
}

/** These values are too short for a search, or are user ids or handles, which outlast their accounts. */
const unmarkable = new Set([
  'PollVoted.choices',
  'InvitationUsed.userIds',
  'PostScheduled.parentId',
  'DefaultLanguageChosen.language',
  'AliasAdded.handle',
  // Only an extension's rule writes this. The random histories of the redaction tests cover it.
  'ScheduledPostFailed.ruleMessage',
  // They also cover this, which only earlier releases wrote.
  'ChannelPostRemoved.reason',
]);

export async function readSiteLog({ directory }: Site): Promise<{ logId: LogId; commits: RecordedCommit[] }> {
  const cluster = await findLocalCluster(directory);
  const address = parseLogAddress(cluster ? 'jetstream:starling' : directory, readConfig({}, { NATS_URL: cluster?.natsUrl }, false));
  const { log } = await openLogToRead(address, { clock: systemClock, random: systemRandom, logger: silentLogger });
  const commits: RecordedCommit[] = [];
  try {
    for await (const batch of readCommits(log, 'start', (await log.tail())!.position.commit, new AbortController().signal))
      commits.push(...batch);
    return { logId: log.id, commits };
  } finally {
    await log.close();
  }
}

/** Reads the values of all `personal` fields from the site's log. */
export async function readPersonalValues(site: Site): Promise<PersonalValue[]> {
  const handles = new Map<StreamName, string>();
  const values: PersonalValue[] = [];
  for (const { stream, events } of (await readSiteLog(site)).commits)
    for (const event of events) {
      if (event.type === 'UserRegistered') handles.set(stream, event.handle);
      for (const field of eventTypes[event.type].personal as readonly string[])
        values.push({ name: `${event.type}.${field}`, field, value: Reflect.get(event, field), handle: handles.get(stream) });
    }
  return values;
}

/** Returns the personal fields whose erasure, or deliberate retention, no marker tests. */
export function findUnmarkedFields(values: readonly PersonalValue[], markers: Markers): string[] {
  return Object.entries(eventTypes).flatMap(([type, { personal, redaction }]) => {
    const words = markers.words(redaction?.keepBecause === undefined ? 'erased' : 'kept');
    const hasMarker = (name: string): boolean =>
      values.some((each) => each.name === name && words.some((word) => JSON.stringify(each.value ?? null).includes(word)));
    return (personal as readonly string[]).map((field) => `${type}.${field}`).filter((name) => !unmarkable.has(name) && !hasMarker(name));
  });
}
