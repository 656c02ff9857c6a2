import type { Clock } from '../../platform/clock.ts';
import type { EventLog } from '../../events/event-log.ts';
import { findLastCommit } from '../../events/confirmed-end.ts';
import type { Logger } from '../../platform/logger.ts';
import { createPauser, fullSpeed, type Throttle } from '../../platform/throttle.ts';
import { cleanUpStep, type SchemaWriter } from '../runner/apply.ts';
import { advanceCheckpoint, rethrowFenceError, findCheckpoint, takeReplayLock } from '../runner/checkpoints.ts';
import { waitUntilClean } from '../runner/until-clean.ts';
import { DatabaseUnavailable, withoutTimeouts, type Database, type Queryable } from '../postgres/database.ts';
import { limitConnections } from '../postgres/limit-connections.ts';
import { migrateSchema } from '../migrate-schema.ts';
import { unpackCommitNumber, packEventPosition } from '../../events/position.ts';
import { isRequired, type Projection, type ProjectionName } from '../projection.ts';
import { findMissingPart } from './catalog.ts';
import { batchSizeFor, catchUp, forEachCommit, type ReplayContext } from './catch-up.ts';
import { compareDigests, digestTable, type TableComparison } from './digest.ts';
import { highestTargetCommit, load, type LoadTarget } from './load.ts';
import { createProgress, waitingProgress, type ReplayProgress } from './progress.ts';
import { beginShadow, createShadow, dropShadow, mapThrottled, finishShadow } from './shadow.ts';
import { swapIn } from './swap.ts';
import { findCorruption, findCorruptTable } from '../postgres/corruption.ts';

// A replay rebuilds projections in shadow schemas while the live ones keep serving requests:
//   1. Take a snapshot of the live tables and their checkpoint.
//   2. Load the shadow up to exactly that checkpoint.
//   3. Compare the shadow with the snapshot.
//   4. Catch up with the log.
//   5. Swap the schemas in one transaction.
//
// If a replay is killed before the swap, it only leaves a shadow, which the next replay removes. A PostgreSQL crash may lose rows that were
// being loaded, so a shadow that was built across a crash is never swapped in.

export interface ReplayOptions {
  readonly projections: readonly Projection[];
  readonly log: EventLog;
  readonly database: Database;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly throttle?: Throttle;
  /**
   * Overrides for the long-running phases: separate connections to the same database and, optionally, functions that run those phases in
   * another process.
   */
  readonly background?:
    | {
        readonly database: Database;
        readonly load?: typeof load;
        readonly catchUp?: (shadows: readonly LoadTarget[], work: ReplayContext) => Promise<void>;
      }
    | undefined;
  /** Swaps even if the rows differ. */
  readonly force?: boolean;
  /** Swaps nothing unless every projection has been compared and found equal. */
  readonly requireEqual?: boolean;
  readonly onProgress?: (progress: ReplayProgress) => void;
  /** The number of events per transaction while loading. */
  readonly eventsPerBatch?: number;
  readonly signal?: AbortSignal;
}

export interface ProjectionReplay {
  readonly projection: ProjectionName;
  /** `built` means that there was nothing to compare with. For `not-comparable`, see `detail`. */
  readonly outcome: 'equal' | 'different' | 'built' | 'not-comparable';
  /** A human-readable explanation, such as "not comparable: 3 → 4". */
  readonly detail?: string;
  readonly tables: readonly TableComparison[];
  readonly swapped: boolean;
}

export interface ReplayReport {
  readonly projections: readonly ProjectionReplay[];
  /** The number of events read from the log. All projections share one pass. */
  readonly events: number;
  readonly seconds: number;
}

/**
 * Rebuilds projections. All of them are compared first: if any differs, none is swapped unless `force` is set. An optional
 * projection that differs prevents only its own swap.
 * @throws {ReplayRunning} if another replay is running on this database.
 * @throws {DatabaseOfAnotherLog}
 * @throws {CannotApply}
 * @throws {LogCorrupt}
 */
export function replay(options: ReplayOptions): Promise<ReplayReport> {
  const database = withoutTimeouts(options.database);
  return withReplayLock(database, async (assertLockHeld) => {
    // If the database was dropped while the node was running, the shared schema is missing too.
    await migrateSchema(database);
    return rebuild({ ...options, database }, assertLockHeld);
  });
}

/** The body of `replay`, for a caller that already holds the replay lock. */
export async function rebuild(options: ReplayOptions, assertLockHeld: () => Promise<void>): Promise<ReplayReport> {
  const { projections, log, database, clock, logger, throttle = fullSpeed } = options;
  const signal = options.signal ?? new AbortController().signal;
  // Of a shared pool, one connection holds the replay lock, and two remain for requests.
  const background = options.background
    ? withoutTimeouts(options.background.database)
    : limitConnections(database, Math.max(1, database.poolSize - 3));
  await Promise.all(projections.map((projection) => createShadow(background, projection, log)));
  const waiting = { database: background, clock, signal, onWait: () => options.onProgress?.(waitingProgress) };
  // A forced replay swaps in any case, so it need not wait to compare.
  const untilClean = async (projection: Projection) => !options.force && waitUntilClean(projection, waiting);
  try {
    const shadows = await Promise.all(projections.map((each) => beginShadow(background, each, log, () => untilClean(each))));
    const progress = createProgress(clock, highestTargetCommit(shadows), options.onProgress);
    progress.enter('loading');
    const work = { ...options, database: background, throttle, signal };
    const afterLoad = await (options.background?.load ?? load)(shadows, { ...work, count: progress.count });
    progress.enter('comparing');
    const compared = await Promise.all(
      shadows.map(async (shadow, at): Promise<Omit<ProjectionReplay, 'swapped'>> => {
        await finishShadow(background, shadow, afterLoad[at]!, throttle);
        const pauseIfDue = createPauser(throttle, clock);
        while (await cleanUpStep(background, shadow.projection, shadow.held)) {
          signal.throwIfAborted();
          await pauseIfDue();
        }
        const projection = shadow.projection.name;
        if (shadow.notComparable !== undefined) return { projection, outcome: 'not-comparable', detail: shadow.notComparable, tables: [] };
        if (shadow.live === undefined) return { projection, outcome: 'built', tables: [] };
        const live = await shadow.live.catch((error: unknown) => (!options.requireEqual && findCorruption(error)) || Promise.reject(error));
        if (live instanceof Error) {
          const { name = 'a live table' } = (await findCorruptTable(database, live.message)) ?? {};
          return { projection, outcome: 'different', detail: `${name} cannot be read (${live.message})`, tables: [] };
        }
        const rebuilt = await mapThrottled(shadow.projection.tables, throttle, ({ name }) =>
          digestTable(background, shadow.held.schema, name),
        );
        const tables = compareDigests(live, rebuilt);
        return { projection, outcome: tables.every(({ equal }) => equal) ? 'equal' : 'different', tables };
      }),
    );
    await assertLockHeld();
    const unsafe = shadows.filter(({ aheadOfLog }, at) => !options.force && (aheadOfLog || compared[at]!.outcome === 'different'));
    const isUnproven = options.requireEqual && compared.some(({ outcome }) => outcome !== 'equal');
    const rejected = isUnproven || unsafe.some(({ projection }) => isRequired(projection)) ? shadows : unsafe;
    const results = compared.map((each, at) => ({ ...each, swapped: !rejected.includes(shadows[at]!) }));
    const accepted = shadows.filter((shadow) => !rejected.includes(shadow));
    if (accepted.length > 0) {
      progress.enter('catching up');
      await (options.background?.catchUp ?? catchUp)(accepted, work);
      progress.enter('swapping');
      for (const [at, { projection, held }] of shadows.entries()) {
        if (!results[at]!.swapped) continue;
        await swapIn(database, clock, projection, { kind: 'shadow', isEqual: compared[at]!.outcome === 'equal' }, async (db, place) => {
          await assertLockHeld();
          await advanceTo(options, db, projection, held, place, signal);
        });
      }
    }
    for (const { projection } of rejected) await dropShadow(database, projection);
    progress.enter('done');
    const swapped = rejected.length === 0;
    logger.info({ outcomes: compared.map(({ projection, outcome }) => `${projection} ${outcome}`), swapped }, 'replay finished');
    return { projections: results, events: progress.events(), seconds: progress.seconds() };
  } catch (cause) {
    for (const projection of projections) await dropShadow(database, projection).catch(() => undefined);
    throw cause;
  }
}

/** Applies the remaining commits up to `place`, inside the swap's transaction. */
async function advanceTo(
  { log, throttle = fullSpeed }: ReplayOptions,
  db: Queryable,
  projection: Projection,
  held: SchemaWriter,
  place: string | null,
  signal: AbortSignal,
): Promise<void> {
  if (place === null) return;
  const live = unpackCommitNumber(place);
  await forEachCommit(
    log,
    held.place,
    Math.min(live, await findLastCommit(log, live)),
    { signal, eventsPerBatch: batchSizeFor(throttle) },
    async (commits) => {
      const last = commits.at(-1)!;
      const to = String(packEventPosition(last.commit, last.events.length - 1));
      await db.query(advanceCheckpoint(held, held.place, to)).catch((cause: unknown) => rethrowFenceError(held.schema, cause));
      await projection.write(db, held.schema, commits);
      held.place = to;
    },
  );
}

/**
 * Restores the tables from before the last swap, after catching them up with the log. The replaced tables are kept, so a rollback can be
 * undone.
 */
export function rollback(
  options: Omit<ReplayOptions, 'force' | 'onProgress'>,
): Promise<{ readonly projections: readonly ProjectionName[] }> {
  const database = withoutTimeouts(options.database);
  return withReplayLock(database, async (assertLockHeld) => {
    const { projections, clock, logger, throttle = fullSpeed } = options;
    const signal = options.signal ?? new AbortController().signal;
    const previous: { projection: Projection; held: SchemaWriter }[] = [];
    for (const projection of projections) {
      const schema = `${projection.schema}_old` as const;
      const old = await findCheckpoint(database, schema);
      // The last replay may have predated this projection, or named only the others.
      if (old === undefined && (projection.isOptional || projection.isAuxiliary) && projections.length > 1) continue;
      if (old === undefined) throw new Error(`${projection.name}: there are no rows from before a replay to roll back to`);
      if (old.version !== projection.version) {
        throw new Error(
          `${projection.name}: the rows from before the last replay have version ${old.version}, but this Starling uses version ${projection.version}: ` +
            'roll back with the version of Starling that created them',
        );
      }
      const missing = await findMissingPart(database, schema, projection.schema);
      if (missing !== undefined)
        throw new Error(`${projection.name}: cannot roll back, because the tables from before the last replay lack ${missing}`);
      previous.push({ projection, held: { schema, epoch: old.epoch, place: old.place } });
    }
    for (const { projection, held } of previous) {
      await catchUp([{ projection, held }], { ...options, database, throttle, signal });
      await swapIn(database, clock, projection, { kind: 'old', isEqual: false }, async (db, place) => {
        await assertLockHeld();
        await advanceTo(options, db, projection, held, place, signal);
      });
    }
    const names = previous.map(({ projection }) => projection.name);
    logger.info({ projections: names }, 'rolled back to the rows from before the last replay');
    return { projections: names };
  });
}

/**
 * Allows one replay, rollback or erasure at a time per database. The advisory lock is released when its connection closes, even if this process
 * dies.
 * `assertLockHeld` checks that the connection is still open, which also proves that the server has not crashed in the meantime.
 */
export async function withReplayLock<T>(database: Database, work: (assertLockHeld: () => Promise<void>) => Promise<T>): Promise<T> {
  return database.transaction({}, async (db) => {
    await takeReplayLock(db);
    // This statement must come last and have no parameters. A parameterized statement holds its snapshot until the next statement, which
    // would prevent vacuuming of the live tables.
    await db.query({ text: 'set local idle_in_transaction_session_timeout = 0' });
    return work(async () => {
      await db.query({ text: 'select' }).catch((cause: unknown) => {
        throw new DatabaseUnavailable('the connection to PostgreSQL was lost during the operation: run it again', { cause });
      });
    });
  });
}
