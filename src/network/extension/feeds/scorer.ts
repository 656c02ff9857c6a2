import { setImmediate as nextTurn } from 'node:timers/promises';
import { createContext, Script, type Context } from 'node:vm';
import { limits } from '../../../config/limits.ts';
import type { Clock } from '../../../platform/clock.ts';
import { Semaphore } from '../../../platform/semaphore.ts';
import { CallTimedOut, WrongUsage, describeValue, isThenable } from '../context/failures.ts';

/** How long scoring runs before other requests get a turn. */
const sliceMs = 5;

const tooSlow = `it took more than ${limits.feedScoringTimeoutMs} ms for one ranking, so the feed is paused for ${limits.feedPauseMs / 1_000} seconds`;

/**
 * Runs one feed's score function so that a slow one cannot hold up the gateway. Requests take turns, each yields after every slice, and a
 * function that uses up its time is not called again for a while.
 */
export class Scorer {
  readonly #clock: Clock;
  readonly #turns = new Semaphore(1);
  #pausedUntil = -Infinity;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** @throws CallTimedOut, WrongUsage, and whatever `score` throws. */
  scoreAll<Post>(posts: readonly Post[], score: (post: Post) => unknown): Promise<(number | null)[]> {
    const clock = this.#clock;
    return this.#turns.run(async () => {
      if (clock.monotonicMs() < this.#pausedUntil) throw new CallTimedOut(tooSlow);
      const scores: (number | null)[] = [];
      for (let leftMs: number = limits.feedScoringTimeoutMs; leftMs > 0; await nextTurn()) {
        const start = clock.monotonicMs();
        const hasEnded = runWithin(leftMs, () => {
          while (scores.length < posts.length && clock.monotonicMs() - start < sliceMs)
            scores.push(checkScore(score(posts[scores.length]!)));
        });
        if (scores.length === posts.length) return scores;
        leftMs = hasEnded ? leftMs - (clock.monotonicMs() - start) : 0;
      }
      this.#pausedUntil = clock.monotonicMs() + limits.feedPauseMs;
      throw new CallTimedOut(tooSlow);
    });
  }
}

function checkScore(score: unknown): number | null {
  if (score === null || Number.isFinite(score)) return score as number | null;
  if (!isThenable(score))
    throw new WrongUsage(
      `it returned ${typeof score === 'number' ? score : describeValue(score)}; return a finite number, or null to leave the post out`,
    );
  // An unhandled rejection would end the process.
  Promise.resolve(score).catch(() => undefined);
  throw new WrongUsage('it returned a promise; make it synchronous, and fetch what it needs in "load"');
}

let watchdog: { readonly script: Script; readonly context: Context } | undefined;

/** Returns false if `work` was interrupted. Only the timeout of a script can interrupt a loop. This is not a sandbox. */
function runWithin(timeoutMs: number, work: () => void): boolean {
  const { script, context } = (watchdog ??= { script: new Script('work()'), context: createContext() });
  context['work'] = work;
  try {
    script.runInContext(context, { timeout: Math.ceil(timeoutMs), displayErrors: false });
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException | null | undefined)?.code === 'ERR_SCRIPT_EXECUTION_TIMEOUT') return false;
    throw error;
  } finally {
    context['work'] = undefined;
  }
}
