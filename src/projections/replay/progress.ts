import type { Clock } from '../../platform/clock.ts';
import { waitingUntilClean } from '../runner/until-clean.ts';

export type ReplayPhase = typeof waitingUntilClean | 'loading' | 'comparing' | 'catching up' | 'swapping' | 'done';

export interface ReplayProgress {
  readonly phase: ReplayPhase;
  readonly eventsDone: number;
  /** Estimated while loading: the log knows how many commits it has, not how many events. */
  readonly eventsTotal: number;
  readonly eventsPerSecond: number;
  /** Undefined until there is enough progress for an estimate. */
  readonly secondsLeft: number | undefined;
}

export const waitingProgress: ReplayProgress = {
  phase: waitingUntilClean,
  eventsDone: 0,
  eventsTotal: 0,
  eventsPerSecond: 0,
  secondsLeft: undefined,
};

/** Tracks progress, and reports it on every phase change and otherwise at most every 100 ms. */
export function createProgress(clock: Clock, commitsTotal: number, onProgress: ((progress: ReplayProgress) => void) | undefined) {
  const startedAt = clock.monotonicMs();
  let reportedAt = -Infinity;
  let commits = 0;
  let events = 0;
  let phase: ReplayPhase = 'loading';
  const report = () => {
    if (onProgress === undefined) return;
    const now = clock.monotonicMs();
    reportedAt = now;
    const seconds = Math.max((now - startedAt) / 1_000, 0.001);
    const share = commitsTotal === 0 ? 1 : Math.min(1, commits / commitsTotal);
    onProgress({
      phase,
      eventsDone: events,
      eventsTotal: share === 1 || commits === 0 ? Math.max(events, commitsTotal - commits) : Math.round(events / share),
      eventsPerSecond: events / seconds,
      secondsLeft: commits === 0 ? undefined : (seconds / share) * (1 - share),
    });
  };
  return {
    enter: (next: ReplayPhase) => {
      // Report the final figures of the phase that is ending.
      if (next !== phase) report();
      phase = next;
      report();
    },
    count: (moreCommits: number, moreEvents: number) => {
      commits += moreCommits;
      events += moreEvents;
      if (clock.monotonicMs() - reportedAt >= 100) report();
    },
    events: () => events,
    seconds: () => (clock.monotonicMs() - startedAt) / 1_000,
  };
}
