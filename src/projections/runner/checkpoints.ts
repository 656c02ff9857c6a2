import { confirmedEnd } from '../../events/confirmed-end.ts';
import { LogCorrupt, type EventLog } from '../../events/event-log.ts';
import type { LogId } from '../../events/ids.ts';
import { unpackPosition, positionOrNull, type Position } from '../../events/position.ts';
import type { Database, Queryable, Write } from '../postgres/database.ts';
import { excludeOlderVersions } from '../oldest-version.ts';
import { transferOwnership } from '../owner.ts';
import { installFunctions } from '../sql-functions.ts';
import { inSchema } from '../tables/table-sql.ts';
import { tableSql, type Projection, type ProjectionName, type SchemaName } from '../projection.ts';

/** A row of `starling.checkpoints`. `epoch` is the fencing token of its writer, and `generation` counts the swaps that changed its rows. */
export interface Checkpoint {
  readonly projection: SchemaName;
  readonly log_id: LogId;
  readonly version: number;
  readonly epoch: string;
  readonly generation: string;
  readonly place: string | null;
}

/** The database contains read models of a different log, which must never be mixed with this one. */
export class DatabaseOfAnotherLog extends Error {
  readonly code = 'DATABASE_OF_ANOTHER_LOG';
  override readonly name = 'DatabaseOfAnotherLog';
}

/** The read models include commits that the log does not have, because it lost them or was restored from an older backup. */
export class DatabaseAheadOfLog extends Error {
  readonly code = 'DATABASE_AHEAD_OF_LOG';
  override readonly name = 'DatabaseAheadOfLog';
}

/** The read model was built by a different version of the projection, and must be replayed. */
export class ProjectionOutdated extends Error {
  readonly code = 'PROJECTION_OUTDATED';
  override readonly name = 'ProjectionOutdated';
}

/** The writer has been fenced off, because the checkpoint's epoch or position changed. Nothing was written. */
export class FenceLost extends Error {
  readonly code = 'FENCE_LOST';
  override readonly name = 'FenceLost';
}

/** @throws {DatabaseOfAnotherLog} with a suggested fix. */
export async function assertDatabaseMatchesLog(db: Queryable, logId: LogId): Promise<void> {
  const all = await db.query<{ log_id: string; projection: SchemaName }>({
    text: 'select log_id, projection from starling.checkpoints order by projection',
  });
  const other = all.find(({ log_id: id }) => id !== logId);
  if (other === undefined) return;
  const schemas = all.map(({ projection }) => projection).join(', ');
  throw new DatabaseOfAnotherLog(
    `this database contains the read models of the log ${other.log_id}, but this log is ${logId}. In a cluster, use the same ` +
      `--log, --space and log servers as before. If the disk with the original log was moved or is not mounted, ` +
      `make it available again. Otherwise give each log its own database, or empty this one (drop its schemas ${schemas} and starling) to rebuild it from this log`,
  );
}

/**
 * Checks that the read models belong to this log and are not ahead of it. Call this before appending: once new commits have reused the lost
 * positions, the mismatch can no longer be detected.
 * @throws {DatabaseOfAnotherLog}
 * @throws {DatabaseAheadOfLog} with a suggested fix.
 */
export async function assertSameHistory(db: Queryable, log: EventLog, projections: readonly Projection[]): Promise<void> {
  await assertDatabaseMatchesLog(db, log.id);
  const lost = await detectLostCommits(db, log, projections);
  if (lost !== undefined) throw lost;
}

export async function findFurthestCheckpoint(
  db: Queryable,
  logId: LogId,
  projections: readonly Projection[],
): Promise<Position | undefined> {
  const [furthest] = await db.query<{ place: string | null }>({
    name: 'find furthest checkpoint',
    text: 'select max(place) as place from starling.checkpoints where projection = any($1)',
    values: [projections.map(({ schema }) => schema)],
  });
  return furthest?.place == null ? undefined : unpackPosition(logId, furthest.place);
}

/**
 * Returns an error if a checkpoint is past the end of the log.
 * @throws {DatabaseUnavailable}
 * @throws {LogUnavailable}
 */
export async function detectLostCommits(
  db: Queryable,
  log: EventLog,
  projections: readonly Projection[],
): Promise<DatabaseAheadOfLog | undefined> {
  const applied = await findFurthestCheckpoint(db, log.id, projections);
  if (applied === undefined) return undefined;
  // Any replica of the log can serve this lookup, so the common case needs no leader.
  if (await hasCommit(log, applied)) return undefined;
  const end = (await confirmedEnd(log))?.position.commit ?? 0;
  if (applied.commit <= end) return undefined;
  return new DatabaseAheadOfLog(
    `the read models in this database are at commit ${applied.commit}, but the log ends at commit ${end}: it was restored from an older backup, or has ` +
      'lost its latest commits. Restore the newer log, repair it from a backup (see docs/running/repair.md), or run "npx starling replay --force" to rebuild the read models from the current log',
  );
}

async function hasCommit(log: EventLog, position: Position): Promise<boolean> {
  try {
    return (await log.commitAt(position)) !== undefined;
  } catch (cause) {
    // The commit exists, although it cannot be decoded.
    if (cause instanceof LogCorrupt) return true;
    throw cause;
  }
}

export async function findCheckpoint(db: Queryable, schema: SchemaName): Promise<Checkpoint | undefined> {
  const rows = await db.query<Checkpoint>({
    name: 'find-checkpoint',
    text: 'select projection, log_id, version, epoch, generation, place from starling.checkpoints where projection = $1',
    values: [schema],
  });
  return rows[0];
}

/** Deletes the checkpoint of a schema that was dropped, so that it is rebuilt from the start. */
export async function deleteOrphanedCheckpoint(db: Queryable, schema: SchemaName): Promise<void> {
  await db.query({ text: 'delete from starling.checkpoints where projection = $1 and to_regnamespace($1) is null', values: [schema] });
}

/** Creates a projection's schema, the tables in `sql`, its functions and an empty checkpoint. */
export async function createSchema(
  db: Queryable,
  projection: Projection,
  schema: SchemaName,
  logId: LogId,
  sql: readonly string[],
): Promise<void> {
  await rejectForeignSchema(db, schema);
  await db.query({ text: `create schema ${schema}` });
  await db.query({ text: inSchema(sql.join(';\n'), schema) });
  await installFunctions(db, schema, projection.functions);
  await transferOwnership(db, schema);
  await db.query({
    text: 'insert into starling.checkpoints (projection, log_id, version, epoch, is_building) values ($1, $2, $3, 0, $4)',
    values: [schema, logId, projection.version, schema === projection.schema],
  });
}

/**
 * Fails if the schema exists without a checkpoint. It then belongs to another application, or remained when the `starling` schema was
 * dropped.
 */
export async function rejectForeignSchema(db: Queryable, schema: SchemaName): Promise<void> {
  const taken = await db.query({ text: 'select from pg_namespace where nspname = $1', values: [schema] });
  if (taken.length === 0 || (await findCheckpoint(db, schema)) !== undefined) return;
  throw new Error(
    `this database has a schema "${schema}" that has no Starling checkpoint: rename or drop it, or give Starling its own database`,
  );
}

/** The advisory lock that allows only one replay, rollback or erasure per database. */
export const replayLock = 7_254_113_003;

/** An SQL condition that is true while any process holds `replayLock`. */
export const isReplayLockedSql = `exists (
  select from pg_locks where locktype = 'advisory' and objsubid = 1 and classid::bigint << 32 | objid::bigint = ${replayLock}
    and database = (select oid from pg_database where datname = current_database()))`;

export class ReplayRunning extends Error {
  readonly code = 'REPLAY_RUNNING';
  override readonly name = 'ReplayRunning';
}

/**
 * Takes `replayLock` until the transaction ends.
 * @throws {ReplayRunning}
 */
export async function takeReplayLock(db: Queryable): Promise<void> {
  const [lock] = await db.query<{ taken: boolean }>({ text: 'select pg_try_advisory_xact_lock($1) as taken', values: [replayLock] });
  if (!lock!.taken) throw new ReplayRunning('another replay, rollback or erasure is running on this database: wait for it to finish');
}

/** Serializes creating, swapping and claiming schemas. The lock is held until the transaction ends. */
export async function lockSchemas(db: Queryable): Promise<void> {
  await db.query({ text: `select pg_advisory_xact_lock(7254113002)` });
}

/** Drops the schemas of older versions, whose nodes can then no longer start. Call this only when no node in the cluster reads them any more. */
export async function dropOutdated(database: Database, projections: readonly Projection[]): Promise<void> {
  await database.transaction({}, async (db) => {
    await lockSchemas(db);
    await excludeOlderVersions(db, projections[0]!.version);
    const found = await db.query<{ projection: string }>({
      text: 'delete from starling.checkpoints where projection = any($1) returning projection',
      values: [projections.flatMap(({ formerSchemas = [] }) => formerSchemas).flatMap((name) => [name, `${name}_shadow`, `${name}_old`])],
    });
    for (const { projection } of found) await db.query({ text: `drop schema if exists ${projection} cascade` });
  });
}

/**
 * Creates the live schema if it does not exist, and updates its functions.
 * @throws {DatabaseOfAnotherLog}
 * @throws {ProjectionOutdated}
 */
export async function ensureLive(database: Database, projection: Projection, logId: LogId): Promise<void> {
  await database.transaction({}, (db) => ensure(db, projection, logId));
}

async function ensure(db: Queryable, projection: Projection, logId: LogId): Promise<void> {
  await lockSchemas(db);
  await assertDatabaseMatchesLog(db, logId);
  await deleteOrphanedCheckpoint(db, projection.schema);
  const found = await findCheckpoint(db, projection.schema);
  if (found === undefined) {
    await createSchema(db, projection, projection.schema, logId, projection.tables.map(tableSql));
  } else if (found.version !== projection.version) {
    throw new ProjectionOutdated(
      `the rows of ${projection.name} have version ${found.version}, but this Starling uses version ${projection.version}: run "npx starling replay ${projection.name}"`,
    );
  } else {
    await installFunctions(db, projection.schema, projection.functions);
  }
}

/**
 * Claims the live schema by incrementing its epoch, which fences off the previous writer at its next commit.
 * Returns undefined if another node now holds the lease: a node that was suspended after acquiring it must not fence off its successor.
 * @throws {DatabaseOfAnotherLog}
 * @throws {ProjectionOutdated}
 */
export async function claim(database: Database, projection: Projection, logId: LogId, nodeId: string): Promise<Checkpoint | undefined> {
  return database.transaction({}, async (db) => {
    await ensure(db, projection, logId);
    const leased = await db.query({
      text: 'select from starling.leases where projection = $1 and node_id = $2 for share',
      values: [projection.schema, nodeId],
    });
    if (leased.length === 0) return undefined;
    const rows = await db.query<Checkpoint>({
      text: 'update starling.checkpoints set epoch = epoch + 1 where projection = $1 returning *',
      values: [projection.schema],
    });
    return rows[0]!;
  });
}

/**
 * Revalidates an earlier claim and returns the current checkpoint. If a replay has swapped the schema, claims the new one.
 * Returns undefined if another node has claimed the projection.
 */
export async function reclaim(
  database: Database,
  projection: Projection,
  logId: LogId,
  nodeId: string,
  claimed: Checkpoint,
): Promise<Checkpoint | undefined> {
  const current = await findCheckpoint(database, projection.schema);
  if (current?.epoch === claimed.epoch) return current;
  // Each swap and each claim raises the epoch by one, and only a swap raises the generation.
  const swaps = current === undefined ? 0n : BigInt(current.generation) - BigInt(claimed.generation);
  const onlySwaps = current === undefined || (swaps > 0n && swaps === BigInt(current.epoch) - BigInt(claimed.epoch));
  return onlySwaps ? claim(database, projection, logId, nodeId) : undefined;
}

/** The NOTIFY channel that reports committed progress to every node. The payload is a schema name and its new place, or `swapped`. */
export const checkpointChannel = 'starling_checkpoints';
export const swapped = 'swapped';

/** Call this inside the transaction that swaps the live schema. */
export async function notifySwap(db: Queryable): Promise<void> {
  await db.query({ text: `notify ${checkpointChannel}, '${swapped}'` });
}

/**
 * Plain SQL cannot raise an error, so the statement casts this text to an integer instead. The text then also appears in the server's log.
 */
const fenceLost = 'the checkpoint has moved';

/**
 * The first statement of every transaction that writes rows. It advances the checkpoint, and fails unless the epoch still matches and the
 * checkpoint is still at `from`.
 */
export function advanceCheckpoint(writer: { schema: SchemaName; epoch: string }, from: string | null, to: string): Write {
  return {
    name: 'advance checkpoint',
    text: `with moved as (
        update starling.checkpoints set place = $4 where projection = $1 and epoch = $2 and place is not distinct from $3
        returning pg_notify('${checkpointChannel}', projection || ' ' || place))
      select (case count(*) when 0 then '${fenceLost}' else '1' end)::int from moved`,
    values: [writer.schema, writer.epoch, from, to],
  };
}

/** Rethrows a failure of `advanceCheckpoint` as `FenceLost`, and any other error unchanged. */
export function rethrowFenceError(schema: SchemaName, cause: unknown): never {
  const isLost = cause instanceof Error && 'code' in cause && cause.code === '22P02' && cause.message.includes(fenceLost);
  throw isLost ? new FenceLost(`${schema}: another writer has taken it over`) : cause;
}

export interface Positions {
  /** Returns the position of the last event that a projection has applied, or null if there is none. */
  position(projection: ProjectionName): Promise<Position | null>;
  /** Parses a `checkpointChannel` payload. Returns undefined for schemas that are not live, such as a replay's shadow. */
  parseNotification?(payload: string): { readonly projection: ProjectionName; readonly position: Position } | undefined;
}

export function createPositions(db: Queryable, logId: LogId, projections: readonly Projection[]): Positions {
  const schemas = new Map(projections.map(({ name, schema }) => [name, schema]));
  return {
    position: async (name) => positionOrNull(logId, (await findCheckpoint(db, schemas.get(name)!))?.place ?? null),
    parseNotification(payload) {
      const [, schema, place] = /^(\w+) (\d{1,16})$/.exec(payload) ?? [];
      const found = projections.find((projection) => projection.schema === schema);
      return found && { projection: found.name, position: unpackPosition(logId, place!) };
    },
  };
}
