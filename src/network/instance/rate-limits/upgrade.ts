import { limits } from '../../../config/limits.ts';
import { generationOf } from '../../../events/codec.ts';
import { LogUnavailable } from '../../../events/event-log.ts';
import type { EventLog } from '../../../events/event-log.ts';
import type { EventTypes } from '../../../events/event-types.ts';
import { streamOwner } from '../../../events/ids.ts';
import type { Clock } from '../../../platform/clock.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';

// Bots that were written before Starling had rate limits do not expect them. An upgrade from such a release therefore exempts the existing accounts until
// the operator sets --rates. Data does not record which release wrote it, so the first start looks for traces of a later one and stores the result.

const firstGenerationWithRateLimits = 4;

interface Ports {
  readonly database: Queryable;
  readonly log: EventLog;
  readonly eventTypes: EventTypes;
  readonly clock: Clock;
}

interface Circumstances {
  readonly ratesAreSet: boolean;
  /** Image support was added in the same release as rate limits. */
  readonly hasMediaStore: boolean;
}

/** Call at every start, after the rows of a backup have been restored. */
export async function updateUpgradeExemption(
  { database, log, eventTypes, clock }: Ports,
  { ratesAreSet, hasMediaStore }: Circumstances,
): Promise<void> {
  if (ratesAreSet)
    await database.query({ text: 'update starling.rate_limit_upgrade set exempt_before = null where exempt_before is not null' });
  if ((await database.query({ text: 'select from starling.rate_limit_upgrade' })).length > 0) return;
  const exempts = !ratesAreSet && !hasMediaStore && (await predatesRateLimits(log, eventTypes));
  await database.query({
    text: 'insert into starling.rate_limit_upgrade values (true, $1) on conflict do nothing',
    values: [exempts ? Math.floor(clock.now()) : null],
  });
}

export async function predatesRateLimits(log: EventLog, eventTypes: EventTypes): Promise<boolean> {
  const tail = (await log.tail())?.position;
  if (tail === undefined) return false;
  const recent = { ...tail, commit: tail.commit - limits.upgradeScanCommits, index: 0 };
  // Not every log numbers its commits consecutively.
  const after = recent.commit > 0 && (await log.commitAt(recent)) ? recent : 'start';
  // In a new cluster, another node may already have recorded the start of a run.
  let hasUsers = false;
  const done = new AbortController();
  try {
    for await (const batch of log.subscribe(after, done.signal)) {
      const events = batch.flatMap((commit) => commit.events);
      if (events.some((event) => generationOf(event, eventTypes) >= firstGenerationWithRateLimits)) return false;
      hasUsers ||= batch.some(({ stream }) => streamOwner(stream) !== undefined);
      if (batch.at(-1)!.commit >= tail.commit) return hasUsers;
    }
    throw new LogUnavailable('the log was closed while it was read');
  } finally {
    done.abort();
  }
}
