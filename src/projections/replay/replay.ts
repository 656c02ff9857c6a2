import type { Clock } from '../../platform/clock.ts';
import type { EventLog } from '../../events/event-log.ts';
import { lastCommitFrom } from '../../events/confirmed-end.ts';
import type { Logger } from '../../platform/logger.ts';
import { createPauser, fullSpeed } from '../../platform/throttle.ts';
import type { Throttle } from '../../platform/throttle.ts';
import { cleanUpStep } from '../runner/apply.ts';
import type { Held } from '../runner/apply.ts';
import { advancing, explainFence, findCheckpoint, replayLock } from '../runner/checkpoints.ts';
import { waitUntilClean } from '../runner/until-clean.ts';
import { DatabaseUnavailable, withoutTimeLimits } from '../postgres/database.ts';
import type { Database, Session } from '../postgres/database.ts';
import { migrate } from '../migrate.ts';
import { commitOfPlace, placeOfEvent } from '../../events/position.ts';
import type { Projection, ProjectionName } from '../projection.ts';
import { batchAt, catchUp, forEachCommit } from './catch-up.ts';
import type { Work } from './catch-up.ts';
import { compareDigests, digestTable } from './digest.ts';
import type { TableComparison } from './digest.ts';
import { furthestOf, load } from './load.ts';
import type { ToLoad } from './load.ts';
import { createProgress, waitingProgress } from './progress.ts';
import type { ReplayProgress } from './progress.ts';
import { beginShadow, createShadow, dropShadow, fewAtOnce, finishShadow } from './shadow.ts';
import { swapIn } from './swap.ts';

// A replay builds projections anew in shadow schemas while the live ones serve: begin, load to exactly where the live rows were read, compare,
// catch up, swap. Killed anywhere before the swap it leaves a shadow that the next one removes; the swap is one transaction. A PostgreSQL that crashes
// empties what was being loaded, which it does not log, and may lose what it took last: nothing that was built across a crash is swapped in.

export interface ReplayOptions {
  readonly projections: readonly Projection[];
  readonly log: EventLog;
  readonly database: Database;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly throttle?: Throttle;
  /** For the long work that nobody waits for: connections to the same database, and perhaps another place to read the log. */
  readonly background?:
    | {
        readonly database: Database;
        readonly load?: typeof load;
        readonly catchUp?: (shadows: readonly ToLoad[], work: Work) => Promise<void>;
      }
    | undefined;
  /** Swap although rows differ. */
  readonly force?: boolean;
  readonly onProgress?: (progress: ReplayProgress) => void;
  /** Events of one transaction while loading. */
  readonly eventsPerBatch?: number;
  readonly signal?: AbortSignal;
}

export interface ProjectionReplay {
  readonly projection: ProjectionName;
  /** `built`: there was nothing to compare with; `not-comparable`: see `detail`. */
  readonly outcome: 'equal' | 'different' | 'built' | 'not-comparable';
  /** For people, where `outcome` alone does not say it: "not comparable: 3 → 4". */
  readonly detail?: string;
  readonly tables: readonly TableComparison[];
  readonly swapped: boolean;
}

export interface ReplayReport {
  readonly projections: readonly ProjectionReplay[];
  /** Events read from the log, once for all projections. */
  readonly events: number;
  readonly seconds: number;
}

export class ReplayRunning extends Error {
  readonly code = 'REPLAY_RUNNING';
  override readonly name = 'ReplayRunning';
}

/**
 * Builds projections anew. All that rows depend on is compared before anything is swapped: if one differs, none is, unless forced.
 * @throws {ReplayRunning} when another one runs on this database. @throws {DatabaseOfAnotherLog} @throws {CannotApply} @throws {LogCorrupt}
 */
export function replay(options: ReplayOptions): Promise<ReplayReport> {
  const database = withoutTimeLimits(options.database);
  return alone(database, async (assertAlone) => {
    // Where somebody dropped the database under a node that runs, not even the schema that all share is there.
    await migrate(database);
    return rebuild({ ...options, database }, assertAlone);
  });
}

async function rebuild(options: ReplayOptions, assertAlone: () => Promise<void>): Promise<ReplayReport> {
  const { projections, log, database, clock, logger, throttle = fullSpeed } = options;
  const signal = options.signal ?? new AbortController().signal;
  const background = options.background ? withoutTimeLimits(options.background.database) : database;
  await Promise.all(projections.map((projection) => createShadow(background, projection, log)));
  const waiting = { database: background, clock, signal, onWait: () => options.onProgress?.(waitingProgress) };
  // A forced replay swaps in any case, so it need not wait to compare.
  const untilClean = async (projection: Projection) => !options.force && waitUntilClean(projection, waiting);
  try {
    const shadows = await Promise.all(projections.map((each) => beginShadow(background, each, log, () => untilClean(each))));
    const progress = createProgress(clock, furthestOf(shadows), options.onProgress);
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
        const rebuilt = await fewAtOnce(shadow.projection.tables, throttle, ({ name }) =>
          digestTable(background, shadow.held.schema, name),
        );
        const tables = compareDigests(await shadow.live, rebuilt);
        return { projection, outcome: tables.every(({ equal }) => equal) ? 'equal' : 'different', tables };
      }),
    );
    await assertAlone();
    const refused = compared.some(({ outcome }) => outcome === 'different') || shadows.some(({ aheadOfLog }) => aheadOfLog);
    if (!refused || options.force) {
      progress.enter('catching up');
      await (options.background?.catchUp ?? catchUp)(shadows, work);
      progress.enter('swapping');
      for (const [at, { projection, held }] of shadows.entries()) {
        await swapIn(
          database,
          clock,
          projection,
          { kind: 'shadow', isEqual: compared[at]!.outcome === 'equal' },
          async (session, place) => {
            await assertAlone();
            await bringUpTo(options, session, projection, held, place, signal);
          },
        );
      }
    } else {
      for (const { projection } of shadows) await dropShadow(database, projection);
    }
    progress.enter('done');
    const swapped = !refused || options.force === true;
    logger.info({ outcomes: compared.map(({ projection, outcome }) => `${projection} ${outcome}`), swapped }, 'replay finished');
    return { projections: compared.map((each) => ({ ...each, swapped })), events: progress.events(), seconds: progress.seconds() };
  } catch (cause) {
    for (const projection of projections) await dropShadow(database, projection).catch(() => undefined);
    throw cause;
  }
}

/** The last step, inside the transaction of the swap. */
async function bringUpTo(
  { log, throttle = fullSpeed }: ReplayOptions,
  session: Session,
  projection: Projection,
  held: Held,
  place: string | null,
  signal: AbortSignal,
): Promise<void> {
  if (place === null) return;
  const live = commitOfPlace(place);
  await forEachCommit(
    log,
    held.place,
    Math.min(live, await lastCommitFrom(log, live)),
    { signal, eventsPerBatch: batchAt(throttle) },
    async (commits) => {
      const last = commits.at(-1)!;
      const to = String(placeOfEvent(last.commit, last.events.length - 1));
      await session.query(advancing(held, held.place, to)).catch((cause: unknown) => explainFence(held.schema, cause));
      await projection.write(session, held.schema, commits);
      held.place = to;
    },
  );
}

/** Puts back the rows from before the last swap, after bringing them up to the log. What was live is kept, so a roll-back can be rolled back. */
export function rollback(
  options: Omit<ReplayOptions, 'force' | 'onProgress'>,
): Promise<{ readonly projections: readonly ProjectionName[] }> {
  const database = withoutTimeLimits(options.database);
  return alone(database, async (assertAlone) => {
    const { projections, clock, logger, throttle = fullSpeed } = options;
    const signal = options.signal ?? new AbortController().signal;
    const kept: { projection: Projection; held: Held }[] = [];
    for (const projection of projections) {
      const schema = `${projection.schema}_old` as const;
      const old = await findCheckpoint(database, schema);
      if (old === undefined) throw new Error(`${projection.name}: there are no rows from before a replay to roll back to`);
      if (old.version !== projection.version) {
        throw new Error(
          `${projection.name}: the rows from before the last replay are of version ${old.version}, and this Starling makes version ${projection.version}: ` +
            'roll back with the Starling that made them',
        );
      }
      kept.push({ projection, held: { schema, epoch: old.epoch, place: old.place } });
    }
    for (const { projection, held } of kept) {
      await catchUp([{ projection, held }], { ...options, database, throttle, signal });
      await swapIn(database, clock, projection, { kind: 'old', isEqual: false }, async (session, place) => {
        await assertAlone();
        await bringUpTo(options, session, projection, held, place, signal);
      });
    }
    logger.info({ projections: projections.map(({ name }) => name) }, 'rolled back to the rows from before the last replay');
    return { projections: projections.map(({ name }) => name) };
  });
}

/**
 * One replay or roll-back at a time in a database; the lock ends with the connection that holds it, whatever happens to us. While that connection lives,
 * which `assertAlone` makes sure of, the server has not crashed since.
 */
async function alone<T>(database: Database, work: (assertAlone: () => Promise<void>) => Promise<T>): Promise<T> {
  return database.transaction({}, async (session) => {
    const [lock] = await session.query<{ taken: boolean }>({ text: 'select pg_try_advisory_xact_lock($1) as taken', values: [replayLock] });
    if (!lock!.taken) throw new ReplayRunning('another replay or roll-back is running on this database: wait for its end');
    // Last, and without values: a statement with values keeps its snapshot until the next one, and with it every old version of every live row.
    await session.query({ text: 'set local idle_in_transaction_session_timeout = 0' });
    return work(async () => {
      await session.query({ text: 'select' }).catch((cause: unknown) => {
        throw new DatabaseUnavailable('the connection to PostgreSQL was lost meanwhile: run it again', { cause });
      });
    });
  });
}
