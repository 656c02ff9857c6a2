import type { Clock } from '../platform/clock.ts';
import { limits } from '../config/limits.ts';
import type { ProjectionName } from '../projections/projection.ts';
import type { ProjectionStatus } from '../projections/runner/statuses.ts';

// Decides whether a read model is ready to serve, regardless of which node builds it. It must first catch up to the end of the log as of
// the first readiness check. After that, it may lag slightly. If its checkpoint moves backwards, as after a database restore, it must catch
// up again.

interface Progress {
  /** The last applied commit at the previous check. */
  readonly commit: number;
  /** The commit that completes the initial catch-up, or null once it has been reached. */
  readonly completeAt: number | null;
  /** When the read model last advanced or had no lag, on the monotonic clock. */
  readonly progressedAt: number;
}

export class ReadModelsReady {
  readonly #clock: Pick<Clock, 'monotonicMs'>;
  readonly #progress = new Map<ProjectionName, Progress>();

  constructor(clock: Pick<Clock, 'monotonicMs'>) {
    this.#clock = clock;
  }

  /** True if every read model had finished its initial catch-up at the last check. */
  get areComplete(): boolean {
    return this.#progress.size > 0 && [...this.#progress.values()].every(({ completeAt }) => completeAt === null);
  }

  /** Explains to operators why a read model is not ready, or returns undefined if it is. `end` is the log's last commit number. */
  findProblem(status: ProjectionStatus, end: number): string | undefined {
    const { name, position, lagEvents, stoppedBy } = status;
    // This is the empty status that is returned when the database has just become unavailable.
    if (position === null && lagEvents === 0 && end > 0) return undefined;
    const { completeAt, progressedAt } = this.#update(status, end);
    if (stoppedBy !== null) return `the read model "${name}" has stopped: its line in "starling status" shows the cause`;
    const behind = `the read model "${name}" is behind by ${lagEvents.toLocaleString('en-US')} ${lagEvents === 1 ? 'event' : 'events'}`;
    if (completeAt !== null || lagEvents > limits.readyLagCommitsMax) return `${behind}${explainLag(status)}`;
    if (this.#clock.monotonicMs() - progressedAt > limits.readyStillMs) return `${behind} and has stalled${explainLag(status)}`;
    return undefined;
  }

  #update({ name, position, lagEvents }: ProjectionStatus, end: number): Progress {
    const before = this.#progress.get(name);
    const commit = position?.commit ?? 0;
    const isNew = before === undefined || commit < before.commit;
    const completeAt = isNew ? end : before.completeAt;
    const hasMoved = isNew || commit > before.commit || lagEvents === 0;
    const progress = {
      commit,
      completeAt: lagEvents === 0 || completeAt === null || commit >= completeAt ? null : completeAt,
      progressedAt: hasMoved ? this.#clock.monotonicMs() : before.progressedAt,
    };
    this.#progress.set(name, progress);
    return progress;
  }
}

function explainLag({ heldBy, waitsFor }: ProjectionStatus): string {
  if (waitsFor !== null) return `: ${waitsFor}`;
  return heldBy === null ? ', and no node of this version is building it: start one with the role projections' : '';
}
