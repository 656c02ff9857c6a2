import { limits } from '../../../config/limits.ts';
import { generationOf } from '../../../events/codec.ts';
import { LogUnavailable, type EventLog } from '../../../events/event-log.ts';
import type { EventTypes } from '../../../events/event-types.ts';
import { streamOwner, rewindsStream } from '../../../events/ids.ts';
import type { Clock } from '../../../platform/clock.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { Position } from '../../../events/position.ts';
import { upgradeExemptionStream } from './events.ts';
import { SiteSetting } from '../../model/settings/site-setting.ts';

// Bots that were written before Starling had rate limits do not expect them. An upgrade from such a release therefore exempts the existing accounts until
// the operator sets --rates. Data does not record which release wrote it, so the first start looks for traces of a later one and stores the result.
// That happens before the node may append, so the result is a row first. `legacy-rows.ts` records it, and the row remains as a cache.

const firstGenerationWithRateLimits = 4;

/** Undefined while nothing is recorded. */
export const recordedExemption = new SiteSetting({
  stream: upgradeExemptionStream,
  events: ['UpgradeExemptionSet'],
  initial: undefined as { readonly exemptBefore: number | null } | undefined,
  fromLast: (event) => event,
});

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
  // This comes first, so that it also takes effect while the log is unavailable.
  if (ratesAreSet)
    await database.query({
      text: 'update starling.rate_limit_upgrade set exempt_before = null, in_log = false where exempt_before is not null',
    });
  const [row] = await database.query<{ exemptBefore: number | null; inLog: boolean }>({
    text: 'select exempt_before::float8 as "exemptBefore", in_log as "inLog" from starling.rate_limit_upgrade',
  });
  if (row?.exemptBefore === null && row.inLog) return;
  const { value: recorded } = await recordedExemption.read(log);
  if (recorded) {
    const exemptBefore = ratesAreSet || row?.exemptBefore === null ? null : recorded.exemptBefore;
    return saveExemption(database, exemptBefore, exemptBefore === recorded.exemptBefore);
  }
  if (row?.exemptBefore) return saveExemption(database, row.exemptBefore, false);
  const looksOld = await predatesRateLimits(log, eventTypes);
  const exempts = looksOld && !row && !ratesAreSet && !hasMediaStore;
  // A log with a trace of a later release needs no event, because it never looks old again.
  return saveExemption(database, exempts ? Math.floor(clock.now()) : null, !looksOld);
}

/** Never renews an exemption that another node has just ended. */
async function saveExemption(database: Queryable, exemptBefore: number | null, inLog: boolean): Promise<void> {
  await database.query({
    text: `insert into starling.rate_limit_upgrade as saved values (true, $1, $2)
      on conflict (single) do update set exempt_before = $1, in_log = $2 where saved.exempt_before is not null or $1 is null`,
    values: [exemptBefore, inLog],
  });
}

export async function predatesRateLimits(log: EventLog, eventTypes: EventTypes): Promise<boolean> {
  const tail = (await log.tail())?.position;
  if (tail === undefined) return false;
  const recent = { ...tail, commit: tail.commit - limits.upgradeScanCommits, index: 0 };
  // The newest commits usually settle it. Not every log numbers its commits consecutively.
  if (log.dense && recent.commit > 0 && (await log.commitAt(recent)) && !(await hasOnlyOldEvents(log, eventTypes, recent, tail)))
    return false;
  return hasOnlyOldEvents(log, eventTypes, 'start', tail);
}

async function hasOnlyOldEvents(log: EventLog, eventTypes: EventTypes, after: Position | 'start', tail: Position): Promise<boolean> {
  // In a new cluster, another node may already have recorded the start of a run.
  let hasUsers = false;
  const done = new AbortController();
  try {
    for await (const batch of log.subscribe(after, done.signal)) {
      // Restoring an old backup records a rewind.
      const events = batch.flatMap((commit) => (commit.stream === rewindsStream ? [] : commit.events));
      if (events.some((event) => generationOf(event, eventTypes) >= firstGenerationWithRateLimits)) return false;
      hasUsers ||= batch.some(({ stream }) => streamOwner(stream) !== undefined);
      if (batch.at(-1)!.commit >= tail.commit) return hasUsers;
    }
    throw new LogUnavailable('the log was closed while it was read');
  } finally {
    done.abort();
  }
}
