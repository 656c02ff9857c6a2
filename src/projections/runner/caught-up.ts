import type { Clock } from '../../platform/clock.ts';
import { comparePositions } from '../../events/position.ts';
import type { Position } from '../../events/position.ts';
import type { ProjectionName } from '../projection.ts';
import { swapped } from './checkpoints.ts';
import type { Positions } from './checkpoints.ts';

/** A projection that has stood still for a while is asked again after a sixteenth of that time. So polls get rarer. */
const caughtUpQuietShare = 16;

/** How often the database is asked where a projection stands, while a request waits for it. One that tells by itself is asked less. */
export const caughtUpPollMs = 3;
export const caughtUpHintedPollMs = 50;

/** Lets a request wait until the read models include an event. One loop polls for all of them, while there are any. */
export interface CaughtUp {
  /** True once all of `projections` have applied every event up to `position`; false after `timeoutMs`. `isPatient`: some milliseconds do not matter. */
  waitFor(projections: readonly ProjectionName[], position: Position, timeoutMs: number, isPatient?: boolean): Promise<boolean>;
  /** Does somebody in this process wait for the projection, and is not patient? */
  isAwaited(projection: ProjectionName): boolean;
  /** A projection in this process tells where it stands. */
  advanced(projection: ProjectionName, position: Position): void;
  /** Does it run in this process? Then no query could know sooner where it stands. */
  runsHere(projection: ProjectionName): boolean;
  /** Somebody listens to `newsChannel` from now on, and says when the database is lost. Returns what takes the news. */
  listen(): (news: string) => void;
  /** Where projections stand, wherever they run. Undefined while nobody listens. It is another map once rows may have been swapped or lost. */
  readonly told: ReadonlyMap<ProjectionName, Position> | undefined;
  /** The projection no longer runs in this process. */
  moved(projection: ProjectionName): void;
  /** The database may have crashed and lost the last rows. What is known of positions counts no more. */
  databaseLost(): void;
  /** There is a new connection: positions count again. */
  databaseBack(): void;
  /** Requests that still wait get false. */
  close(): void;
}

interface Waiter {
  readonly projections: readonly ProjectionName[];
  readonly position: Position;
  readonly deadline: number;
  readonly isPatient: boolean;
  readonly answer: (reached: boolean) => void;
}

export function createCaughtUp(options: { readModel: Positions; clock: Clock }): CaughtUp {
  const { readModel, clock } = options;
  /** Undefined while the database is lost. Each connection to it gets a new map, so that late answers of the old one change nothing. */
  let known: Map<ProjectionName, Position> | undefined = new Map();
  let isListening = false;
  // Those that tell by themselves. They are asked too, in case they fall silent.
  const hinted = new Set<ProjectionName>();
  const here = new Set<ProjectionName>();
  const waiters = new Set<Waiter>();
  const closing = new AbortController();
  let polling = false;
  // When a projection was last seen to move, or the polling began.
  let movedAt = 0;

  const reached = (projections: readonly ProjectionName[], position: Position) =>
    projections.every((projection) => {
      const at = known?.get(projection);
      return at !== undefined && comparePositions(at, position) >= 0;
    });

  const answer = (waiter: Waiter, outcome: boolean) => {
    waiters.delete(waiter);
    waiter.answer(outcome);
  };

  const answerReached = () => {
    for (const waiter of waiters) if (reached(waiter.projections, waiter.position)) answer(waiter, true);
  };

  const askAll = async () => {
    const wanted = new Set([...waiters].flatMap(({ projections }) => projections));
    for (const projection of wanted) {
      const life = known;
      if (life === undefined) continue;
      const before = life.get(projection);
      // While the database is away, requests go on waiting within their time-out.
      const position = await readModel.position(projection).catch(() => null);
      // What the projection told in the meantime is newer.
      if (position === null || life.get(projection) !== before) continue;
      if (before === undefined || comparePositions(position, before) !== 0) movedAt = clock.monotonicMs();
      life.set(projection, position);
    }
    return [...wanted].every((projection) => hinted.has(projection));
  };

  const poll = async () => {
    polling = true;
    movedAt = clock.monotonicMs();
    // A projection mostly tells before the first poll.
    let pauseMs: number = hinted.size > 0 ? caughtUpHintedPollMs : 0;
    while (waiters.size > 0 && !closing.signal.aborted) {
      const now = clock.monotonicMs();
      const untilDeadline = Math.min(...[...waiters].map(({ deadline }) => deadline - now));
      await clock.sleep(Math.max(0, Math.min(pauseMs, untilDeadline)), closing.signal);
      if (waiters.size === 0) break;
      const allHinted = await askAll();
      const quietMs = (clock.monotonicMs() - movedAt) / caughtUpQuietShare;
      pauseMs = allHinted ? caughtUpHintedPollMs : Math.min(Math.max(caughtUpPollMs, quietMs), caughtUpHintedPollMs);
      answerReached();
      const later = clock.monotonicMs();
      for (const waiter of waiters) if (later >= waiter.deadline) answer(waiter, false);
    }
    polling = false;
    for (const waiter of waiters) answer(waiter, false);
  };

  const beginWith = (positions: typeof known) => {
    known = positions;
    caughtUp.told = isListening ? known : undefined;
  };

  const learn = (projection: ProjectionName, position: Position) => {
    hinted.add(projection);
    known?.set(projection, position);
    answerReached();
  };

  const hear = (news: string) => {
    if (news === swapped) return beginWith(known && new Map());
    const told = readModel.parseNews?.(news);
    // A projection in this process, or a poll, may have been faster.
    if (told && !reached([told.projection], told.position)) learn(told.projection, told.position);
  };

  const caughtUp: CaughtUp & { told: CaughtUp['told'] } = {
    told: undefined,
    listen: () => {
      isListening = true;
      beginWith(known);
      return hear;
    },
    waitFor: (projections, position, timeoutMs, isPatient = false) => {
      if (reached(projections, position)) return Promise.resolve(true);
      if (closing.signal.aborted) return Promise.resolve(false);
      return new Promise((resolve) => {
        waiters.add({ projections, position, deadline: clock.monotonicMs() + timeoutMs, isPatient, answer: resolve });
        if (!polling) void poll();
      });
    },
    isAwaited: (projection) => [...waiters].some(({ isPatient, projections }) => !isPatient && projections.includes(projection)),
    advanced: (projection, position) => {
      here.add(projection);
      learn(projection, position);
    },
    runsHere: (projection) => here.has(projection),
    moved: (projection) => {
      here.delete(projection);
      hinted.delete(projection);
    },
    databaseLost: () => beginWith(undefined),
    databaseBack: () => beginWith(new Map()),
    close: () => closing.abort(),
  };
  return caughtUp;
}
