import { confirmedEnd } from '../../events/confirmed-end.ts';
import { LogCorrupt } from '../../events/event-log.ts';
import type { EventLog } from '../../events/event-log.ts';
import type { LogId } from '../../events/ids.ts';
import { positionOf, positionOrNull } from '../../events/position.ts';
import type { Position } from '../../events/position.ts';
import type { Database, Session, Write } from '../postgres/database.ts';
import { transferOwnership } from '../owner.ts';
import { inSchema } from '../tables/table-sql.ts';
import { tableSql } from '../projection.ts';
import type { Projection, ProjectionName, SchemaName } from '../projection.ts';

/** A row of `starling.checkpoints`. */
export interface Checkpoint {
  readonly projection: SchemaName;
  readonly log_id: LogId;
  readonly version: number;
  readonly epoch: string;
  readonly generation: string;
  readonly place: string | null;
}

/** The database belongs to another log: never mixed in silence. */
export class DatabaseOfAnotherLog extends Error {
  readonly code = 'DATABASE_OF_ANOTHER_LOG';
  override readonly name = 'DatabaseOfAnotherLog';
}

/** The log has lost what the rows were made of, or was restored from a backup that is older than they are. */
export class DatabaseAheadOfLog extends Error {
  readonly code = 'DATABASE_AHEAD_OF_LOG';
  override readonly name = 'DatabaseAheadOfLog';
}

/** The rows were made by another version of the projection: they have to be built anew before they can go on. */
export class ProjectionOutdated extends Error {
  readonly code = 'PROJECTION_OUTDATED';
  override readonly name = 'ProjectionOutdated';
}

/** Somebody else owns the projection now: nothing was written. */
export class FenceLost extends Error {
  readonly code = 'FENCE_LOST';
  override readonly name = 'FenceLost';
}

/** @throws {DatabaseOfAnotherLog} with the cure. */
export async function refuseDatabaseOfAnotherLog(session: Session, logId: LogId): Promise<void> {
  const all = await session.query<{ log_id: string; projection: SchemaName }>({
    text: 'select log_id, projection from starling.checkpoints order by projection',
  });
  const other = all.find(({ log_id: id }) => id !== logId);
  if (other === undefined) return;
  const schemas = all.map(({ projection }) => projection).join(', ');
  throw new DatabaseOfAnotherLog(
    `this database holds the read models of the log ${other.log_id}, and this log is ${logId}. Is the disk of that log not mounted, or moved? ` +
      `Then bring it back. Otherwise give each log a database of its own, or empty this one (drop its schemas ${schemas} and starling) to build it from this log`,
  );
}

/**
 * Before anything is appended: once the log has grown past rows that are ahead of it, other commits stand where theirs stood, and nothing could tell.
 * @throws {DatabaseOfAnotherLog} @throws {DatabaseAheadOfLog} with the cure.
 */
export async function refuseDatabaseOfOtherHistory(session: Session, log: EventLog, projections: readonly Projection[]): Promise<void> {
  await refuseDatabaseOfAnotherLog(session, log.id);
  const lost = await findLostEnd(session, log, projections);
  if (lost !== undefined) throw lost;
}

/** What is wrong, with the cure, where the log ends before the rows do. @throws {DatabaseUnavailable} @throws {LogUnavailable} */
export async function findLostEnd(
  session: Session,
  log: EventLog,
  projections: readonly Projection[],
): Promise<DatabaseAheadOfLog | undefined> {
  const [furthest] = await session.query<{ place: string | null }>({
    name: 'find furthest checkpoint',
    text: 'select max(place) as place from starling.checkpoints where projection = any($1)',
    values: [projections.map(({ schema }) => schema)],
  });
  if (furthest?.place == null) return undefined;
  const shown = positionOf(log.id, furthest.place);
  // Any server of the log may answer this, so mostly it needs no leader.
  if (await hasCommit(log, shown)) return undefined;
  const end = (await confirmedEnd(log))?.position.commit ?? 0;
  if (shown.commit <= end) return undefined;
  return new DatabaseAheadOfLog(
    `the read models of this database stand at commit ${shown.commit}, and the log ends with commit ${end}: it was restored from an older backup, or has ` +
      'lost its end. Bring the newer log back, or let "npx starling replay --force" build the read models from the log as it is',
  );
}

async function hasCommit(log: EventLog, position: Position): Promise<boolean> {
  try {
    return (await log.commitAt(position)) !== undefined;
  } catch (cause) {
    // It is there, though it cannot be decoded.
    if (cause instanceof LogCorrupt) return true;
    throw cause;
  }
}

export async function findCheckpoint(session: Session, schema: SchemaName): Promise<Checkpoint | undefined> {
  const rows = await session.query<Checkpoint>({
    name: 'find-checkpoint',
    text: 'select projection, log_id, version, epoch, generation, place from starling.checkpoints where projection = $1',
    values: [schema],
  });
  return rows[0];
}

/** Whoever drops a schema wants it built anew; a checkpoint that stayed would say that all its rows are there. */
export async function forgetDropped(session: Session, schema: SchemaName): Promise<void> {
  await session.query({ text: 'delete from starling.checkpoints where projection = $1 and to_regnamespace($1) is null', values: [schema] });
}

/** Makes a schema for a projection, with tables from `sql`, and its checkpoint before the first event. */
export async function createSchema(
  session: Session,
  projection: Projection,
  schema: SchemaName,
  logId: LogId,
  sql: readonly string[],
): Promise<void> {
  await refuseForeignSchema(session, schema);
  await session.query({ text: `create schema ${schema}` });
  await session.query({ text: inSchema(sql.join(';\n'), schema) });
  await transferOwnership(session, schema);
  await session.query({
    text: 'insert into starling.checkpoints (projection, log_id, version, epoch) values ($1, $2, $3, 0)',
    values: [schema, logId, projection.version],
  });
}

/** Somebody else's, or left over where the schema `starling` was dropped without it. @throws {Error} with the cure. */
export async function refuseForeignSchema(session: Session, schema: SchemaName): Promise<void> {
  const taken = await session.query({ text: 'select from pg_namespace where nspname = $1', values: [schema] });
  if (taken.length === 0 || (await findCheckpoint(session, schema)) !== undefined) return;
  throw new Error(
    `this database has a schema "${schema}" that has no checkpoint of Starling: rename or drop it, or give Starling a database of its own`,
  );
}

/** Advisory lock of the one replay or roll-back that may run in a database. */
export const replayLock = 7_254_113_003;

/** Serialises what creates, swaps and claims schemas, until the end of the transaction. */
export async function lockSchemas(session: Session): Promise<void> {
  await session.query({ text: `select pg_advisory_xact_lock(7254113002)` });
}

/** Drops the rows of older versions. Only for a cluster in which no node reads them any more. */
export async function dropOutdated(database: Database, projections: readonly Projection[]): Promise<void> {
  await database.transaction({}, async (session) => {
    await lockSchemas(session);
    const found = await session.query<{ projection: string }>({
      text: 'delete from starling.checkpoints where projection = any($1) returning projection',
      values: [projections.flatMap(({ formerSchemas = [] }) => formerSchemas).flatMap((name) => [name, `${name}_shadow`, `${name}_old`])],
    });
    for (const { projection } of found) await session.query({ text: `drop schema if exists ${projection} cascade` });
  });
}

/** Makes the live schema where there is none. @throws {DatabaseOfAnotherLog} @throws {ProjectionOutdated} */
export async function ensureLive(database: Database, projection: Projection, logId: LogId): Promise<void> {
  await database.transaction({}, (session) => ensure(session, projection, logId));
}

async function ensure(session: Session, projection: Projection, logId: LogId): Promise<void> {
  await lockSchemas(session);
  await refuseDatabaseOfAnotherLog(session, logId);
  await forgetDropped(session, projection.schema);
  const found = await findCheckpoint(session, projection.schema);
  if (found === undefined) {
    await createSchema(session, projection, projection.schema, logId, projection.tables.map(tableSql));
  } else if (found.version !== projection.version) {
    throw new ProjectionOutdated(
      `the rows of ${projection.name} are of version ${found.version}, this Starling makes version ${projection.version}: run "npx starling replay ${projection.name}"`,
    );
  }
}

/**
 * Takes the live schema over: whoever ran it before is refused at its next commit. Undefined when the lease is another node's by now: whoever was stopped
 * after it took the lease must not fence the one that leads. @throws {DatabaseOfAnotherLog} @throws {ProjectionOutdated}
 */
export async function claim(database: Database, projection: Projection, logId: LogId, nodeId: string): Promise<Checkpoint | undefined> {
  return database.transaction({}, async (session) => {
    await ensure(session, projection, logId);
    const leased = await session.query({
      text: 'select from starling.leases where projection = $1 and node_id = $2 for share',
      values: [projection.schema, nodeId],
    });
    if (leased.length === 0) return undefined;
    const rows = await session.query<Checkpoint>({
      text: 'update starling.checkpoints set epoch = epoch + 1 where projection = $1 returning *',
      values: [projection.schema],
    });
    return rows[0]!;
  });
}

/**
 * For a node that may have lost what it claimed: the checkpoint as it is now. Rows that a replay has swapped in are claimed too. Undefined when
 * another node has claimed the projection.
 */
export async function claimAgain(
  database: Database,
  projection: Projection,
  logId: LogId,
  nodeId: string,
  claimed: Checkpoint,
): Promise<Checkpoint | undefined> {
  const now = await findCheckpoint(database, projection.schema);
  if (now?.epoch === claimed.epoch) return now;
  // Each swap and each claim raises the epoch by one, and only a swap raises the generation.
  const swaps = now === undefined ? 0n : BigInt(now.generation) - BigInt(claimed.generation);
  const onlySwaps = now === undefined || (swaps > 0n && swaps === BigInt(now.epoch) - BigInt(claimed.epoch));
  return onlySwaps ? claim(database, projection, logId, nodeId) : undefined;
}

/** PostgreSQL tells it to every node, as the transaction commits: a schema and the place that it has reached, or `swapped`. */
export const newsChannel = 'starling_checkpoints';
export const swapped = 'swapped';

/** In the transaction that puts other rows in the place of the live ones. */
export async function tellOfSwap(session: Session): Promise<void> {
  await session.query({ text: `notify ${newsChannel}, '${swapped}'` });
}

/** SQL cannot raise an error by itself, so this text is taken for a number. The server's log then has it too. */
const fenceLost = 'the checkpoint has moved';

/** First in each transaction that writes rows: moves the checkpoint. It fails unless that is still ours and still stands at `from`. */
export function advancing(held: { schema: SchemaName; epoch: string }, from: string | null, to: string): Write {
  return {
    name: 'advance checkpoint',
    text: `with moved as (
        update starling.checkpoints set place = $4 where projection = $1 and epoch = $2 and place is not distinct from $3
        returning pg_notify('${newsChannel}', projection || ' ' || place))
      select (case count(*) when 0 then '${fenceLost}' else '1' end)::int from moved`,
    values: [held.schema, held.epoch, from, to],
  };
}

/** @throws {FenceLost} in the place of the failure of `advancing`, and any other as it is. */
export function explainFence(schema: SchemaName, cause: unknown): never {
  const isLost = cause instanceof Error && 'code' in cause && cause.code === '22P02' && cause.message.includes(fenceLost);
  throw isLost ? new FenceLost(`${schema}: somebody else has taken it over`) : cause;
}

export interface Positions {
  /** The checkpoint of a projection: every event up to it is applied; null before the first. */
  position(projection: ProjectionName): Promise<Position | null>;
  /** A message of `newsChannel`. Undefined for other schemas, such as that of a replay. */
  parseNews?(news: string): { readonly projection: ProjectionName; readonly position: Position } | undefined;
}

export function positionsOf(session: Session, logId: LogId, projections: readonly Projection[]): Positions {
  const schemas = new Map(projections.map(({ name, schema }) => [name, schema]));
  return {
    position: async (name) => positionOrNull(logId, (await findCheckpoint(session, schemas.get(name)!))?.place ?? null),
    parseNews(news) {
      const [, schema, place] = /^(\w+) (\d{1,16})$/.exec(news) ?? [];
      const found = projections.find((projection) => projection.schema === schema);
      return found && { projection: found.name, position: positionOf(logId, place!) };
    },
  };
}
