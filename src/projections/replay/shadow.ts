import type { EventLog, RecordedCommit } from '../../events/event-log.ts';
import { findLastCommit } from '../../events/confirmed-end.ts';
import type { Throttle } from '../../platform/throttle.ts';
import type { SchemaWriter } from '../runner/apply.ts';
import {
  createSchema,
  findCheckpoint,
  deleteOrphanedCheckpoint,
  lockSchemas,
  assertDatabaseMatchesLog,
  rejectForeignSchema,
  type Checkpoint,
} from '../runner/checkpoints.ts';
import type { Database, Queryable } from '../postgres/database.ts';
import { assertOwnsSchemas } from '../owner.ts';
import { unpackCommitNumber } from '../../events/position.ts';
import { inSchema } from '../tables/table-sql.ts';
import { tableSql, type Loader, type Projection, type SchemaName, type TableSql } from '../projection.ts';
import { findMissingPart } from './catalog.ts';
import { digestTable, type TableDigest } from './digest.ts';
import { findCorruption } from '../postgres/corruption.ts';

/**
 * How many indexes a replay builds concurrently per projection. More would be faster on many cores, but would leave no connections for
 * readers.
 */
const replayConnectionsPerProjection = 2;

/** Finishing a load reads whole tables, and small samples are enough for their first statistics. */
export const finishSettingsSql = 'set local enable_seqscan = on; set local default_statistics_target = 10';

const singleCoreSql = 'set local max_parallel_maintenance_workers = 0; set local max_parallel_workers_per_gather = 0';

/** A read model that is being rebuilt next to the live one, with the state of the live one when the replay began. */
export interface Shadow {
  readonly projection: Projection;
  /** The replay's claim on the shadow schema. */
  readonly held: SchemaWriter;
  /** The commit to load up to: the live checkpoint if the two will be compared, and otherwise the end of the log. */
  readonly targetCommit: number;
  /** Why the two cannot be compared, or undefined. */
  readonly notComparable: string | undefined;
  /** True if the live tables include commits that the log has lost. They are then replaced only with `force`. */
  readonly aheadOfLog: boolean;
  /** The digests of the live tables, computed while the shadow loads. Undefined if there is nothing to compare with. */
  readonly live: Promise<readonly TableDigest[]> | undefined;
}

/** Creates an empty shadow, replacing any that a killed replay left behind. */
export async function createShadow(database: Database, projection: Projection, log: EventLog): Promise<void> {
  const schema: SchemaName = `${projection.schema}_shadow`;
  await database.transaction({}, async (db) => {
    await lockSchemas(db);
    await assertDatabaseMatchesLog(db, log.id);
    // The swap will need this schema name, so fail now rather than after loading everything.
    await rejectForeignSchema(db, `${projection.schema}_old`);
    await assertOwnsSchemas(db, projection.schema);
    await deleteOrphanedCheckpoint(db, projection.schema);
    await dropSchema(db, schema);
    await createSchema(db, projection, schema, log.id, shadowTablesSql(projection));
  });
}

/** Omits the indexes that `finishShadow` builds. If a publication includes a table, deleting from it requires a replica identity. */
export function shadowTablesSql({ tables }: Projection): string[] {
  return tables.map((table) =>
    table.indexedAfterLoad ? `${table.create}; alter table schema.${table.name} replica identity full` : tableSql(table),
  );
}

/** Gives a table of `shadowTablesSql` its primary key, once its indexes exist. */
export function postponedKeySql({ name, key }: TableSql): string {
  return `${key}; alter table schema.${name} replica identity default`;
}

/**
 * Starts computing digests of the live tables in one snapshot. `untilClean` waits for pending cleanup, or returns false to proceed without
 * it.
 */
export async function beginShadow(
  database: Database,
  projection: Projection,
  log: EventLog,
  untilClean: () => Promise<boolean>,
): Promise<Shadow> {
  const held: SchemaWriter = { schema: `${projection.schema}_shadow`, epoch: '0', place: null };
  const missing = await findMissingPart(database, projection.schema, held.schema);
  let live = await readLive(database, projection, missing === undefined);
  while (!live.isClean && (await untilClean())) live = await readLive(database, projection, true);
  const { checkpoint, isClean, digests } = live;
  // Read the end of the log after the checkpoint. Otherwise the advancing checkpoint could appear to be ahead of the log.
  const end = await findLastCommit(log, checkpoint?.place == null ? 0 : unpackCommitNumber(checkpoint.place));
  const uncompared = { projection, held, targetCommit: end, notComparable: undefined, aheadOfLog: false, live: undefined };
  if (checkpoint !== undefined && checkpoint.version !== projection.version) {
    return { ...uncompared, notComparable: `not comparable: ${checkpoint.version} → ${projection.version}` };
  }
  if (checkpoint?.place == null) return uncompared;
  const targetCommit = unpackCommitNumber(checkpoint.place);
  if (targetCommit > end) {
    const notComparable = `not comparable: the live rows are at commit ${targetCommit}, but the log ends at commit ${end}`;
    return { ...uncompared, notComparable, aheadOfLog: true };
  }
  if (missing !== undefined) return { ...uncompared, notComparable: `not comparable: the live tables lack ${missing}` };
  if (!isClean) return { ...uncompared, notComparable: 'not comparable: the live rows of a deleted account are still being removed' };
  return { ...uncompared, targetCommit, live: digests };
}

/** Resolves as soon as the checkpoint has been read. `digests` resolves later, from the same snapshot. */
async function readLive(
  database: Database,
  projection: Projection,
  isComplete: boolean,
): Promise<{ checkpoint: Checkpoint | undefined; isClean: boolean; digests: Promise<readonly TableDigest[]> }> {
  let digests: Promise<readonly TableDigest[]>;
  const live = await new Promise<{ checkpoint: Checkpoint | undefined; isClean: boolean }>((resolve, reject) => {
    digests = database.transaction({ isolation: 'repeatable read', readOnly: true }, async (db) => {
      const checkpoint = await findCheckpoint(db, projection.schema);
      const isCurrentVersion =
        isComplete && checkpoint !== undefined && checkpoint.place !== null && checkpoint.version === projection.version;
      const isClean =
        !isCurrentVersion ||
        !(await projection.cleanUp?.isNeeded(db, projection.schema).catch((error: unknown) => {
          // A damaged table fails only the comparison.
          if (findCorruption(error)) resolve({ checkpoint, isClean: true });
          throw error;
        }));
      resolve({ checkpoint, isClean });
      const comparable = isCurrentVersion && isClean;
      const found: TableDigest[] = [];
      if (comparable) for (const { name } of projection.tables) found.push(await digestTable(db, projection.schema, name));
      return found;
    });
    // Also prevents an unhandled rejection if the load fails before `digests` is awaited.
    digests.catch(reject);
  });
  return { ...live, digests: digests! };
}

/** Returns the projection's bulk loader, or a default one that calls `write`. */
export function startLoad(projection: Projection, schema: SchemaName): Loader {
  if (projection.startLoad !== undefined) return projection.startLoad(schema);
  let commits: RecordedCommit[] = [];
  return {
    add: (commit) => void commits.push(commit),
    take() {
      const taken = commits;
      commits = [];
      return (db) => projection.write(db, schema, taken);
    },
    afterLoad: () => [],
  };
}

/**
 * Runs the after-load SQL, then builds the indexes and keys. Concurrency is limited because readers of the live tables share the
 * connections.
 */
export async function finishShadow(
  database: Database,
  { projection, held }: Pick<Shadow, 'projection' | 'held'>,
  afterLoad: readonly string[],
  throttle: Throttle,
): Promise<void> {
  const execute = (statements: readonly string[]) =>
    database.transaction({ synchronousCommit: false }, async (db) => {
      await db.query({ text: finishSettingsSql });
      if (throttle.isThrottling()) await db.query({ text: singleCoreSql });
      for (const sql of statements) await db.query({ text: inSchema(sql, held.schema) });
    });
  const unindexed = projection.tables.filter(({ indexedAfterLoad }) => indexedAfterLoad);
  // Use separate transactions. A long one prevents vacuuming of the live tables, so readers would have to skip more dead rows.
  for (const sql of afterLoad) await execute([sql]);
  await mapThrottled(
    unindexed.flatMap(({ indexes }) => indexes),
    throttle,
    (sql) => execute([sql]),
  );
  await execute(unindexed.map(postponedKeySql));
  await mapThrottled(projection.tables, throttle, ({ name }) => execute([`analyze schema.${name}`]));
}

/** Maps with limited concurrency, which drops to one while throttled. The results are in the order of `items`. */
export async function mapThrottled<T, Result>(
  items: readonly T[],
  throttle: Throttle,
  work: (item: T) => Promise<Result>,
): Promise<Result[]> {
  const results: Result[] = [];
  const queue = [...items.entries()];
  const worker = async (_: unknown, connection: number) => {
    while (queue.length > 0 && (connection === 0 || !throttle.isThrottling())) {
      const [at, item] = queue.shift()!;
      results[at] = await work(item);
    }
  };
  await Promise.all(Array.from({ length: replayConnectionsPerProjection }, worker));
  return results;
}

export async function dropShadow(database: Database, projection: Projection): Promise<void> {
  await database.transaction({}, async (db) => {
    await lockSchemas(db);
    await dropSchema(db, `${projection.schema}_shadow`);
  });
}

/** Drops a schema only if it has a checkpoint, which proves that Starling created it. */
export async function dropSchema(db: Queryable, schema: SchemaName): Promise<void> {
  const dropped = await db.query({ text: 'delete from starling.checkpoints where projection = $1 returning 1', values: [schema] });
  if (dropped.length > 0) await db.query({ text: `drop schema if exists ${schema} cascade` });
}
