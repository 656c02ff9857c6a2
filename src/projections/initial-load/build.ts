import type { EventLog } from '../../events/event-log.ts';
import type { Clock } from '../../platform/clock.ts';
import { assertOwnsSchemas } from '../owner.ts';
import { DatabaseUnavailable, type Database, type Queryable } from '../postgres/database.ts';
import type { Projection } from '../projection.ts';
import { dropSchema, shadowTablesSql } from '../replay/shadow.ts';
import { lockTables } from '../replay/swap.ts';
import type { SchemaWriter } from '../runner/apply.ts';
import {
  advanceCheckpoint,
  createSchema,
  isReplayLockedSql,
  lockSchemas,
  ReplayRunning,
  rethrowFenceError,
} from '../runner/checkpoints.ts';
import type { LoadProgress } from '../runner/statuses.ts';
import { assertClaim, fenceDatabase } from './fenced-database.ts';

// An initial load fills the projection's shadow schema, and then replaces the empty live schema with it. To everyone else, that looks like
// one large batch: the live checkpoint advances, and keeps its epoch and its `is_building` mark.
//
// The shadow has the epoch of the runner's claim, whereas a replay's shadow has epoch 0. A replay or the next lease holder can therefore
// replace the shadow at any time, which fences off this load. That also removes what a killed load has left behind.

export interface LoadContext {
  readonly projection: Projection;
  /** The epoch of the runner's claim on the live schema. */
  readonly epoch: string;
  readonly log: EventLog;
  readonly database: Database;
  readonly clock: Clock;
  readonly signal: AbortSignal;
  readonly report: (progress: LoadProgress) => void;
}

/** Building the tables does not read the log. */
export type BuildContext = Omit<LoadContext, 'log'> & { readonly log: Pick<EventLog, 'id'> };

/** A crash or failover can lose committed parts of a load. It also empties this unlogged table. */
const crashMarker = '_crash_marker';

/**
 * `fill` must build the postponed indexes, and leave the new checkpoint in `held.place`.
 * @throws {FenceLost}
 * @throws {ReplayRunning}
 * @throws {DatabaseUnavailable}
 */
export async function buildInShadow(context: BuildContext, fill: (database: Database, held: SchemaWriter) => Promise<void>): Promise<void> {
  const { projection, epoch, database, signal } = context;
  const held: SchemaWriter = { schema: `${projection.schema}_shadow`, epoch, place: null };
  const whileClaimed = (schema: string, work: (db: Queryable) => Promise<void>): Promise<void> =>
    database.transaction({}, async (db) => {
      await lockSchemas(db);
      await assertClaim(db, { schema, epoch });
      await work(db);
    });

  await whileClaimed(projection.schema, (db) => createOwnShadow(db, held, context));
  try {
    await fill(fenceDatabase(database, held, signal), held);
    await whileClaimed(held.schema, (db) => replaceLive(db, held, context));
  } catch (cause) {
    if (!signal.aborted) await whileClaimed(held.schema, (db) => dropSchema(db, held.schema)).catch(() => undefined);
    throw cause;
  }
}

async function createOwnShadow(db: Queryable, { schema, epoch }: SchemaWriter, { projection, log }: BuildContext): Promise<void> {
  const replays = await db.query({
    text: `select from starling.checkpoints where projection = $1 and epoch = 0 and ${isReplayLockedSql}`,
    values: [schema],
  });
  if (replays.length > 0) throw new ReplayRunning('a replay is already rebuilding the read model');
  await assertOwnsSchemas(db, projection.schema);
  await dropSchema(db, schema);
  const markerSql = `create unlogged table schema.${crashMarker} as select true as is_intact`;
  await createSchema(db, projection, schema, log.id, [...shadowTablesSql(projection), markerSql]);
  await db.query({ text: 'update starling.checkpoints set epoch = $2 where projection = $1', values: [schema, epoch] });
}

async function replaceLive(db: Queryable, held: SchemaWriter, { projection, epoch, clock }: BuildContext): Promise<void> {
  const { schema } = projection;
  const marker = `${held.schema}.${crashMarker}`;
  if ((await db.query({ text: `table ${marker}` })).length === 0)
    throw new DatabaseUnavailable('PostgreSQL crashed while the read model was being loaded');
  await db.query(advanceCheckpoint({ schema, epoch }, null, held.place!)).catch((cause: unknown) => rethrowFenceError(schema, cause));
  await lockTables(db, clock, projection, schema);
  await db.query({ text: `drop table ${marker}; drop schema ${schema} cascade; alter schema ${held.schema} rename to ${schema}` });
  await db.query({ text: 'delete from starling.checkpoints where projection = $1', values: [held.schema] });
}
