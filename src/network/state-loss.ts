import { LogCorrupt, type EventLog } from '../events/event-log.ts';
import { runsStream } from '../events/ids.ts';
import type { Logger } from '../platform/logger.ts';
import type { StateTableSql } from '../projections/migrate-schema.ts';
import type { Queryable } from '../projections/postgres/database.ts';
import { erasureStreams } from './instance/erasure/events.ts';
import { creationStream } from './instance/new-site/events.ts';
import { rememberedSettingsStream } from './instance/remembered-settings/events.ts';

// If the database is lost but the log is not, a new database looks healthy once its read models are rebuilt, although its state tables are
// empty. One row records whether that has happened.

/** By this time, most users have logged in again. */
const warningDays = 7;

export const stateOriginTable: StateTableSql = {
  name: 'origin of the state tables',
  schema: 'starling',
  sql: `
  create table if not exists starling.state_origin (
    single boolean primary key default true check (single),
    -- When the tables were found empty beside a log with content.
    lost_at timestamptz,
    -- Whether the media store has been searched for files that lack a row in uploads.
    store_scanned boolean not null default false);
  -- A database with checkpoints is being upgraded, and is not new.
  insert into starling.state_origin (single) select true where exists (select from starling.checkpoints) on conflict do nothing`,
};

/** Records that the tables were filled from a backup or a copy. */
export async function markStateRestored(db: Queryable): Promise<void> {
  await db.query({
    text: 'insert into starling.state_origin default values on conflict (single) do update set lost_at = null, store_scanned = false',
  });
}

/** Call this at every start, after loading saved tables and before serving. `onLoss` runs again if the node crashes during it. */
export async function detectStateLoss(db: Queryable, log: EventLog, logger: Logger, onLoss: () => Promise<void>): Promise<void> {
  if ((await db.query({ text: 'select from starling.state_origin' })).length === 0) {
    const isLost = await hasContent(log);
    if (isLost) await onLoss();
    await db.query({
      text: 'insert into starling.state_origin (lost_at) values (case when $1 then now() end) on conflict do nothing',
      values: [isLost],
    });
  }
  for (const warning of await stateLossWarnings(db)) logger.warn({}, warning);
}

export async function stateLossWarnings(db: Queryable): Promise<string[]> {
  // `status` may look at the database of an earlier version.
  if ((await db.query({ text: `select where to_regclass('starling.state_origin') is null` })).length > 0) return [];
  const [origin] = await db.query<{ day: string | null; isRecent: boolean | null }>({
    text: `select to_char(lost_at, 'YYYY-MM-DD') as day, lost_at > now() - interval '${warningDays} days' as "isRecent" from starling.state_origin`,
  });
  if (origin && !origin.isRecent) return [];
  // The row is missing if a running node has recreated the tables.
  const when = origin ? `on ${origin.day}` : 'while Starling was running';
  return [
    `the tables outside the event log were lost: the database was found empty ${when}. Content and settings are rebuilt from the log, ` +
      "but users have to log in again, and read markers, applications for an account, queued email and trackers' messages are gone, " +
      `as are posts and direct messages that were waiting for other servers (see docs/reference/data.md). ` +
      'A migration has forgotten which rows are outdated, so continue it with a complete, current export. ' +
      `If the previous database still exists, stop Starling and set DATABASE_URL to it. This warning ends ${warningDays} days after ${origin ? 'that date' : 'the next start'}`,
  ];
}

/** In a new cluster, an actor node may write to some of these before any node has opened the database. */
const startupStreams = new Set([runsStream, erasureStreams.ErasureScheduled, creationStream, rememberedSettingsStream]);

export async function hasContent(log: EventLog): Promise<boolean> {
  const end = (await log.tail())?.position.commit;
  if (end === undefined) return false;
  const reading = new AbortController();
  try {
    for await (const batch of log.subscribe('start', reading.signal)) {
      if (batch.some(({ stream }) => !startupStreams.has(stream))) return true;
      if (batch.at(-1)!.commit >= end) break;
    }
    return false;
  } catch (cause) {
    // The node must still start, so that the projections can report the corruption.
    if (cause instanceof LogCorrupt) return true;
    throw cause;
  } finally {
    reading.abort();
  }
}
