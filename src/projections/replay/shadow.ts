import type { EventLog, RecordedCommit } from '../../events/event-log.ts';
import { lastCommitFrom } from '../../events/confirmed-end.ts';
import type { Throttle } from '../../platform/throttle.ts';
import type { Held } from '../runner/apply.ts';
import {
  createSchema,
  findCheckpoint,
  forgetDropped,
  lockSchemas,
  refuseDatabaseOfAnotherLog,
  refuseForeignSchema,
} from '../runner/checkpoints.ts';
import type { Checkpoint } from '../runner/checkpoints.ts';
import type { Database, Session } from '../postgres/database.ts';
import { assertOwnsSchemas } from '../owner.ts';
import { commitOfPlace } from '../../events/position.ts';
import { inSchema } from '../tables/table-sql.ts';
import { tableSql } from '../projection.ts';
import type { Loader, Projection, SchemaName } from '../projection.ts';
import { digestTable } from './digest.ts';
import type { TableDigest } from './digest.ts';

/** Keys and indexes of one projection that a replay makes at the same time: more would be quicker on many cores, and leave no connection to whoever reads. */
const replayConnectionsPerProjection = 2;

const oneCore = 'set local max_parallel_maintenance_workers = 0; set local max_parallel_workers_per_gather = 0';

/** A projection that is built anew beside the live one, and what the live one was when this began. */
export interface Shadow {
  readonly projection: Projection;
  readonly held: Held;
  /** The commit to load up to: where the live one stands if the two are compared, otherwise the end of the log. */
  readonly targetCommit: number;
  /** Why the two cannot be compared, or undefined. */
  readonly notComparable: string | undefined;
  /** The log has lost what the live rows were made of: they are given up only when forced. */
  readonly aheadOfLog: boolean;
  /** Undefined where there is nothing to compare with; computed while the shadow loads. */
  readonly live: Promise<readonly TableDigest[]> | undefined;
}

/** Cleans up after a replay that was killed, and makes an empty shadow. */
export async function createShadow(database: Database, projection: Projection, log: EventLog): Promise<void> {
  const schema: SchemaName = `${projection.schema}_shadow`;
  await database.transaction({}, async (session) => {
    await lockSchemas(session);
    await refuseDatabaseOfAnotherLog(session, log.id);
    // Told now, and not after everything was loaded: the swap needs the name for what is live.
    await refuseForeignSchema(session, `${projection.schema}_old`);
    await assertOwnsSchemas(session, projection.schema);
    await forgetDropped(session, projection.schema);
    await dropSchema(session, schema);
    await createSchema(
      session,
      projection,
      schema,
      log.id,
      projection.tables.map((table) => (table.indexedAfterLoad ? table.create : tableSql(table))),
    );
  });
}

/** Begins to read the live rows at their checkpoint, in one snapshot. `untilClean` returns false where it does not wait. */
export async function beginShadow(
  database: Database,
  projection: Projection,
  log: EventLog,
  untilClean: () => Promise<boolean>,
): Promise<Shadow> {
  const held: Held = { schema: `${projection.schema}_shadow`, epoch: '0', place: null };
  let live = await readLive(database, projection);
  while (!live.isClean && (await untilClean())) live = await readLive(database, projection);
  const { checkpoint, isClean, digests } = live;
  // Asked afterwards: the live rows go on, and must not seem to be ahead of the log.
  const end = await lastCommitFrom(log, checkpoint?.place == null ? 0 : commitOfPlace(checkpoint.place));
  const nothing = { projection, held, targetCommit: end, notComparable: undefined, aheadOfLog: false, live: undefined };
  if (checkpoint !== undefined && checkpoint.version !== projection.version) {
    return { ...nothing, notComparable: `not comparable: ${checkpoint.version} → ${projection.version}` };
  }
  if (checkpoint?.place == null) return nothing;
  const targetCommit = commitOfPlace(checkpoint.place);
  if (targetCommit > end) {
    const notComparable = `not comparable: the live rows stand at commit ${targetCommit}, and the log ends with commit ${end}`;
    return { ...nothing, notComparable, aheadOfLog: true };
  }
  if (!isClean) return { ...nothing, notComparable: 'not comparable: the live rows of a deleted account are still being removed' };
  return { ...nothing, targetCommit, live: digests };
}

/** The checkpoint as soon as the snapshot is taken; the digests of the same snapshot later. */
async function readLive(
  database: Database,
  projection: Projection,
): Promise<{ checkpoint: Checkpoint | undefined; isClean: boolean; digests: Promise<readonly TableDigest[]> }> {
  let digests: Promise<readonly TableDigest[]>;
  const live = await new Promise<{ checkpoint: Checkpoint | undefined; isClean: boolean }>((resolve, reject) => {
    digests = database.transaction({ isolation: 'repeatable read', readOnly: true }, async (session) => {
      const checkpoint = await findCheckpoint(session, projection.schema);
      const isOurs = checkpoint !== undefined && checkpoint.place !== null && checkpoint.version === projection.version;
      const isClean = !isOurs || !(await projection.cleanUp?.isNeeded(session, projection.schema));
      resolve({ checkpoint, isClean });
      const comparable = isOurs && isClean;
      const found: TableDigest[] = [];
      if (comparable) for (const { name } of projection.tables) found.push(await digestTable(session, projection.schema, name));
      return found;
    });
    // Whoever compares sees the failure again; a load that fails first must not leave it unseen.
    digests.catch(reject);
  });
  return { ...live, digests: digests! };
}

/** The plain way to load is to write as the live projection does. */
export function startLoad(projection: Projection, schema: SchemaName): Loader {
  if (projection.startLoad !== undefined) return projection.startLoad(schema);
  let commits: RecordedCommit[] = [];
  return {
    add: (commit) => void commits.push(commit),
    take() {
      const taken = commits;
      commits = [];
      return (session) => projection.write(session, schema, taken);
    },
    afterLoad: () => [],
  };
}

/** After the last load: rows as `write` would have made them, then indexes and keys. Few at a time, since readers of the live rows share the connections. */
export async function finishShadow(
  database: Database,
  { projection, held }: Shadow,
  afterLoad: readonly string[],
  throttle: Throttle,
): Promise<void> {
  const carryOut = (statements: readonly string[]) =>
    database.transaction({ synchronousCommit: false }, async (session) => {
      await session.query({
        text: 'set local enable_seqscan = on; set local default_statistics_target = 10',
      });
      if (throttle.isThrottling()) await session.query({ text: oneCore });
      for (const sql of statements) await session.query({ text: inSchema(sql, held.schema) });
    });
  const unindexed = projection.tables.filter(({ indexedAfterLoad }) => indexedAfterLoad);
  // Each by itself: while a transaction lasts, live rows keep all their old versions, and readers pass over these.
  for (const sql of afterLoad) await carryOut([sql]);
  await fewAtOnce(
    unindexed.flatMap(({ indexes }) => indexes),
    throttle,
    (sql) => carryOut([sql]),
  );
  await carryOut(unindexed.map(({ key }) => key));
  await fewAtOnce(projection.tables, throttle, ({ name }) => carryOut([`analyze schema.${name}`]));
}

/** One at a time while people are served. Results in the order of `items`. */
export async function fewAtOnce<T, Result>(items: readonly T[], throttle: Throttle, work: (item: T) => Promise<Result>): Promise<Result[]> {
  const results: Result[] = [];
  const left = [...items.entries()];
  const one = async (_: unknown, connection: number) => {
    while (left.length > 0 && (connection === 0 || !throttle.isThrottling())) {
      const [at, item] = left.shift()!;
      results[at] = await work(item);
    }
  };
  await Promise.all(Array.from({ length: replayConnectionsPerProjection }, one));
  return results;
}

export async function dropShadow(database: Database, projection: Projection): Promise<void> {
  await database.transaction({}, async (session) => {
    await lockSchemas(session);
    await dropSchema(session, `${projection.schema}_shadow`);
  });
}

/** Only what has a checkpoint is ours to drop. */
export async function dropSchema(session: Session, schema: SchemaName): Promise<void> {
  const dropped = await session.query({ text: 'delete from starling.checkpoints where projection = $1 returning 1', values: [schema] });
  if (dropped.length > 0) await session.query({ text: `drop schema if exists ${schema} cascade` });
}
