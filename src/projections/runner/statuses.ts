import { replayLock } from './checkpoints.ts';
import { LogCorrupt } from '../../events/event-log.ts';
import type { EventLog } from '../../events/event-log.ts';
import { comparePositions, positionOrNull } from '../../events/position.ts';
import type { Position } from '../../events/position.ts';
import type { Database } from '../postgres/database.ts';
import { isMissingTable } from '../postgres/failures.ts';
import type { Projection, ProjectionName } from '../projection.ts';

/** The most events of a lag that are counted, where commits are not numbered one after another. */
const lagCountedMax = 10_000;

/** How far a projection is, as its holder and its checkpoint tell everybody. */
export interface ProjectionStatus {
  readonly name: ProjectionName;
  /** Every event up to it is applied; null before the first. */
  readonly position: Position | null;
  /** Events in the log that are not applied; where commits are not numbered one after another they are counted, up to `lagCountedMax`. */
  readonly lagEvents: number;
  /** Over the last seconds. */
  readonly eventsPerSecond: number;
  /** A replay builds it anew beside. */
  readonly rebuilding: boolean;
  /** The event that could not be applied; null while all is well. */
  readonly stoppedBy: string | null;
  /** What this node waits for before it applies more, such as room on a disk. Null where it is another node's, or goes on. */
  readonly waitsFor: string | null;
  /** The node that applies it; null when none does. */
  readonly heldBy: string | null;
}

/** Of one projection. While the database or the log is away, nothing is known of it. */
export async function readProjectionStatus(database: Database, log: EventLog, projection: Projection): Promise<ProjectionStatus> {
  const statuses = await readProjectionStatuses(database, log, [projection]).catch(() => []);
  const unknown = {
    name: projection.name,
    position: null,
    lagEvents: 0,
    eventsPerSecond: 0,
    rebuilding: false,
    stoppedBy: null,
    waitsFor: null,
    heldBy: null,
  };
  return statuses[0] ?? unknown;
}

interface StatusRow {
  readonly name: ProjectionName;
  readonly place: string | null;
  readonly node_id: string | null;
  readonly held: boolean;
  readonly events_per_second: number;
  readonly rebuilding: boolean;
  readonly stopped_by: string | null;
}

/** In their order. @throws {DatabaseUnavailable} @throws {LogUnavailable} */
export async function readProjectionStatuses(
  database: Database,
  log: EventLog,
  projections: readonly Projection[],
): Promise<ProjectionStatus[]> {
  const rows = await readRows(database, projections);
  const tail = (await log.tail())?.position;
  return Promise.all(
    rows.map(async (row) => {
      const position = positionOrNull(log.id, row.place);
      return {
        name: row.name,
        position,
        lagEvents: await lagOf(log, position, tail),
        eventsPerSecond: row.held ? row.events_per_second : 0,
        rebuilding: row.rebuilding,
        stoppedBy: row.held ? row.stopped_by : null,
        waitsFor: null,
        heldBy: row.held ? row.node_id : null,
      };
    }),
  );
}

async function readRows(database: Database, projections: readonly Projection[]): Promise<StatusRow[]> {
  try {
    return await database.query<StatusRow>({
      text: `select name, place, node_id, coalesce(expires_at >= clock_timestamp(), false) as held, coalesce(events_per_second, 0) as events_per_second,
               ${rebuildingSql('schema')} as rebuilding, stopped_by
             from unnest($1::text[], $2::text[]) with ordinality as names (name, schema, number)
               left join starling.checkpoints on checkpoints.projection = schema left join starling.leases on leases.projection = schema
             order by number`,
      values: [projections.map(({ name }) => name), projections.map(({ schema }) => schema)],
    });
  } catch (cause) {
    if (!isMissingTable(cause)) throw cause;
    const none = { place: null, node_id: null, held: false, events_per_second: 0, rebuilding: false, stopped_by: null };
    return projections.map(({ name }) => ({ name, ...none }));
  }
}

/** SQL: does a replay build it anew just now, in any process? One that was killed has left its shadow, but not its lock. */
const rebuildingSql = (schema: string): string =>
  `(exists (select from starling.checkpoints where projection = ${schema} || '_shadow') and exists (
      select from pg_locks where locktype = 'advisory' and objsubid = 1 and classid::bigint << 32 | objid::bigint = ${replayLock}
        and database = (select oid from pg_database where datname = current_database())))`;

/** Nearly every commit holds one event, so that the distance of two that are numbered one after another is as good as a count. */
export async function lagOf(log: EventLog, position: Position | null, tail: Position | undefined): Promise<number> {
  if (tail === undefined || (position !== null && comparePositions(position, tail) >= 0)) return 0;
  if (log.dense) return tail.commit - (position?.commit ?? 0);
  const over = new AbortController();
  let events = 0;
  try {
    for await (const batch of log.subscribe(position ?? 'start', over.signal)) {
      for (const commit of batch) events += commit.events.length;
      if (events >= lagCountedMax || batch.at(-1)!.commit >= tail.commit) over.abort();
    }
  } catch (cause) {
    // What stops the projection must not hide that it has stopped: there is at least the event that cannot be decoded.
    if (!(cause instanceof LogCorrupt)) throw cause;
    events += 1;
  }
  return Math.min(events, lagCountedMax);
}
