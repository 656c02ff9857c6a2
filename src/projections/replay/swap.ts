import type { Clock } from '../../platform/clock.ts';
import { findCheckpoint, lockSchemas, tellOfSwap } from '../runner/checkpoints.ts';
import { transferOwnership } from '../owner.ts';
import { DatabaseUnavailable } from '../postgres/database.ts';
import type { Database, Session } from '../postgres/database.ts';
import { databaseLockMs } from '../postgres/pg-database.ts';
import type { Projection, SchemaName } from '../projection.ts';
import { dropSchema } from './shadow.ts';

/** How long a swap waits for readers of its tables at first. New readers wait behind it, so it soon gives way, and pauses for much longer. */
const swapLockMs = 15;
const swapPauseMs = 100;
/** Each try waits a millisecond more: still well below the second after which a deadlock is called one. */
const swapLockTriesMax = 100;

/** How often the incoming rows run after the live ones, before those are stopped. Each time less is left. */
const approaches = 3;

interface Incoming {
  readonly kind: 'shadow' | 'old';
  /** Its rows were compared with the live ones. */
  readonly isEqual: boolean;
}

/**
 * Puts other rows in the place of the live schema in one transaction, and keeps the live one as `_old`. While the live checkpoint is locked no
 * runner can move it, so `bringUpTo` can take the incoming rows to exactly that place. Where the log ends before it, the live rows are not kept:
 * once the log has grown past them, nothing could tell that other commits stand where theirs stood.
 *
 * Epoch and generation change: the runner of what was live is refused at its next commit, sees that it was a swap, and goes on with what is live now,
 * and gateways fill their memory again. Where the rows are the very same, nobody needs to know.
 */
export async function swapIn(
  database: Database,
  clock: Clock,
  projection: Projection,
  { kind, isEqual }: Incoming,
  bringUpTo: (session: Session, place: string | null) => Promise<void>,
): Promise<void> {
  const name = projection.schema;
  const incoming = `${name}_${kind}` as const;
  await database.transaction({}, async (session) => {
    await tellOfSwap(session);
    await lockSchemas(session);
    await prepare(session, projection, kind);
    for (let done = 0; done < approaches; done++) await bringUpTo(session, (await findCheckpoint(session, name))?.place ?? null);

    const [live] = await session.query<{ place: string | null; epoch: string; generation: string }>({
      text: 'select place, epoch, generation from starling.checkpoints where projection = $1 for update',
      values: [name],
    });
    await bringUpTo(session, live?.place ?? null);
    const { place } = (await findCheckpoint(session, incoming))!;
    const explained = live?.place == null || (place !== null && BigInt(place) >= BigInt(live.place));
    const isSame = isEqual && place === live?.place && !(await projection.cleanUp?.isNeeded(session, incoming));
    if (live !== undefined) await followRequestTables(session, clock, projection, name);
    if (kind === 'old') await rename(session, incoming, `${name}_shadow`);
    if (!explained) await dropSchema(session, name);
    else if (live !== undefined) await rename(session, name, `${name}_old`);
    await rename(session, `${name}_shadow`, name);
    await transferOwnership(session, `${name}_old`);
    await session.query({
      text: 'update starling.checkpoints set epoch = $2::bigint + $4, generation = $3::bigint + $4 where projection = $1',
      values: [name, live?.epoch ?? 0, live?.generation ?? 0, isSame ? 0 : 1],
    });
  });
}

/** What may take long, and holds up neither readers nor the runner. */
async function prepare(session: Session, projection: Projection, kind: Incoming['kind']): Promise<void> {
  const name = projection.schema;
  const hasLive = (await findCheckpoint(session, name)) !== undefined;
  // A replay that was killed may have left a shadow.
  if (kind === 'old') await dropSchema(session, `${name}_shadow`);
  else if (hasLive) await dropSchema(session, `${name}_old`);
  // Autovacuum lets go of a table only for somebody who has waited a second.
  await session.query({ text: `lock table ${tablesOf(projection, `${name}_${kind}`)} in access exclusive mode` });
  if (hasLive) await session.query({ text: `lock table ${tablesOf(projection, name)} in share update exclusive mode` });
  await transferOwnership(session, `${name}_${kind}`);
}

const tablesOf = ({ tables }: Projection, schema: SchemaName) => tables.map((table) => `${schema}.${table.name}`).join(', ');

async function rename(session: Session, kind: SchemaName, to: SchemaName): Promise<void> {
  await session.query({ text: `alter schema ${kind} rename to ${to}` });
  await session.query({ text: 'update starling.checkpoints set projection = $2 where projection = $1', values: [kind, to] });
}

/**
 * Waits for queries that read the tables to end and holds new ones back for the moment of the swap, so that no page mixes old rows with the new
 * checkpoint. Queries lock their tables one by one in an order of their own: so this gives way soon, before anybody calls it a deadlock.
 */
async function followRequestTables(session: Session, clock: Clock, projection: Projection, schema: SchemaName): Promise<void> {
  const tables = tablesOf(projection, schema);
  for (let tries = 1; ; tries += 1) {
    await session.query({ text: `savepoint before_lock; set local lock_timeout = ${swapLockMs + tries}` });
    try {
      await session.query({ text: `lock table ${tables} in access exclusive mode` });
      await session.query({ text: `release savepoint before_lock; set local lock_timeout = ${databaseLockMs}` });
      return;
    } catch (cause) {
      if (!(cause instanceof DatabaseUnavailable) || tries === swapLockTriesMax) throw cause;
      await session.query({ text: 'rollback to savepoint before_lock' });
      await clock.sleep(swapPauseMs);
    }
  }
}
