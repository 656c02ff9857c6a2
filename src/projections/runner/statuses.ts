import { isReplayLockedSql } from './checkpoints.ts';
import { LogCorrupt, type EventLog } from '../../events/event-log.ts';
import { comparePositions, positionOrNull, type Position } from '../../events/position.ts';
import type { Database } from '../postgres/database.ts';
import { isMissingTable } from '../postgres/failures.ts';
import type { Projection, ProjectionName } from '../projection.ts';

/** Caps the lag for logs without consecutive commit numbers, where events must be counted. */
const lagCountedMax = 10_000;

/** The progress of a projection, according to its checkpoint and lease. */
export interface ProjectionStatus {
  readonly name: ProjectionName;
  /** The position of the last applied event, or null if there is none. */
  readonly position: Position | null;
  /** The number of events not yet applied. Capped at `lagCountedMax` if the log's commit numbers are not consecutive. */
  readonly lagEvents: number;
  /** Averaged over the last few seconds. */
  readonly eventsPerSecond: number;
  /** True while a replay or an initial load is rebuilding the projection. */
  readonly rebuilding: boolean;
  /** The error that stopped the projection, or null. */
  readonly stoppedBy: string | null;
  /** Why this node cannot make progress, such as a full disk. Null if it can, or if another node runs the projection. */
  readonly waitsFor: string | null;
  /** The node that holds the lease, or null. */
  readonly heldBy: string | null;
  /** Set while this node is loading the empty read model from a snapshot or with the bulk loader. */
  readonly loading?: LoadProgress | undefined;
}

export interface LoadProgress {
  readonly phase: 'creating tables' | 'loading the snapshot' | 'loading the event log' | 'building indexes';
  readonly done: number;
  /** 0 if the phase cannot be measured. */
  readonly total: number;
  readonly unit: string;
}

/** Returns the progress of the first read model that is being loaded, with its name in the phase. */
export function describeLoad(statuses: readonly ProjectionStatus[]): (Omit<LoadProgress, 'phase'> & { phase: string }) | undefined {
  const { name, loading } = statuses.find((status) => status.loading) ?? {};
  return loading && { ...loading, phase: `read model "${name}": ${loading.phase}` };
}

/** Returns an empty status while the database or the log is unavailable. */
export async function readProjectionStatus(database: Database, log: EventLog, projection: Projection): Promise<ProjectionStatus> {
  const statuses = await readProjectionStatuses(database, log, [projection]).catch(() => []);
  const emptyStatus = {
    name: projection.name,
    position: null,
    lagEvents: 0,
    eventsPerSecond: 0,
    rebuilding: false,
    stoppedBy: null,
    waitsFor: null,
    heldBy: null,
  };
  return statuses[0] ?? emptyStatus;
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

/**
 * Returns the statuses in the order of `projections`.
 * @throws {DatabaseUnavailable}
 * @throws {LogUnavailable}
 */
export async function readProjectionStatuses(
  database: Database,
  log: EventLog,
  projections: readonly Pick<Projection, 'name' | 'schema'>[],
): Promise<ProjectionStatus[]> {
  const rows = await readRows(database, projections);
  const tail = (await log.tail())?.position;
  return Promise.all(
    rows.map(async (row) => {
      const position = positionOrNull(log.id, row.place);
      return {
        name: row.name,
        position,
        lagEvents: await measureLag(log, position, tail),
        eventsPerSecond: row.held ? row.events_per_second : 0,
        rebuilding: row.rebuilding,
        stoppedBy: row.held ? row.stopped_by : null,
        waitsFor: null,
        heldBy: row.held ? row.node_id : null,
      };
    }),
  );
}

async function readRows(database: Database, projections: readonly Pick<Projection, 'name' | 'schema'>[]): Promise<StatusRow[]> {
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

/**
 * An SQL condition that is true while any process is filling the schema's shadow. A killed process leaves its shadow, so this also checks
 * a replay's lock, or that the shadow of an initial load has the current epoch.
 */
const rebuildingSql = (schema: string): string =>
  `exists (select from starling.checkpoints shadow where shadow.projection = ${schema} || '_shadow'
     and (nullif(shadow.epoch, 0) = checkpoints.epoch or ${isReplayLockedSql}))`;

/** Returns the lag in events. Nearly every commit has one event, so with consecutive commit numbers their difference is close enough. */
export async function measureLag(log: EventLog, position: Position | null, tail: Position | undefined): Promise<number> {
  if (tail === undefined || (position !== null && comparePositions(position, tail) >= 0)) return 0;
  if (log.dense) return tail.commit - (position?.commit ?? 0);
  const done = new AbortController();
  let events = 0;
  try {
    for await (const batch of log.subscribe(position ?? 'start', done.signal)) {
      for (const commit of batch) events += commit.events.length;
      if (events >= lagCountedMax || batch.at(-1)!.commit >= tail.commit) done.abort();
    }
  } catch (cause) {
    // Count the undecodable event instead of throwing, so that the status can still show that the projection has stopped.
    if (!(cause instanceof LogCorrupt)) throw cause;
    events += 1;
  }
  return Math.min(events, lagCountedMax);
}
