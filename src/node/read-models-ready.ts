import type { Clock } from '../platform/clock.ts';
import { limits } from '../config/limits.ts';
import type { ProjectionName } from '../projections/projection.ts';
import type { ProjectionStatus } from '../projections/runner/statuses.ts';

// WHEN A READ MODEL MAY BE SHOWN, whichever node fills it. It must be complete once: it has every event that the log had when somebody first looked. From
// then on it may be a moment behind. Where it falls back, as after a restore of the database, it is a new one and must be complete again.

interface Seen {
  /** The last commit that it had. */
  readonly commit: number;
  /** The commit with which it is complete; null when it was. */
  readonly completeAt: number | null;
  /** Since when it has not moved, though the log has more. On the monotonic clock. */
  readonly stillSince: number;
}

export class ReadModelsReady {
  readonly #clock: Pick<Clock, 'monotonicMs'>;
  readonly #seen = new Map<ProjectionName, Seen>();

  constructor(clock: Pick<Clock, 'monotonicMs'>) {
    this.#clock = clock;
  }

  /** Was every read model complete when somebody last looked? */
  get areComplete(): boolean {
    return this.#seen.size > 0 && [...this.#seen.values()].every(({ completeAt }) => completeAt === null);
  }

  /** Why this read model may not be shown, for operators. `end`: the last commit of the log. */
  problemOf(status: ProjectionStatus, end: number): string | undefined {
    const { name, position, lagEvents, stoppedBy } = status;
    // The database has just gone away, so nothing is known.
    if (position === null && lagEvents === 0 && end > 0) return undefined;
    const { completeAt, stillSince } = this.#look(status, end);
    if (stoppedBy !== null) return `the read model "${name}" has stopped: "starling status" names the event`;
    const lacks = `the read model "${name}" lacks ${lagEvents.toLocaleString('en-US')} ${lagEvents === 1 ? 'event' : 'events'}`;
    if (completeAt !== null || lagEvents > limits.readyLagCommitsMax) return `${lacks}${reasonOf(status)}`;
    if (this.#clock.monotonicMs() - stillSince > limits.readyStillMs) return `${lacks} and stands still${reasonOf(status)}`;
    return undefined;
  }

  #look({ name, position, lagEvents }: ProjectionStatus, end: number): Seen {
    const before = this.#seen.get(name);
    const commit = position?.commit ?? 0;
    const isNew = before === undefined || commit < before.commit;
    const completeAt = isNew ? end : before.completeAt;
    const hasMoved = isNew || commit > before.commit || lagEvents === 0;
    const seen = {
      commit,
      completeAt: lagEvents === 0 || completeAt === null || commit >= completeAt ? null : completeAt,
      stillSince: hasMoved ? this.#clock.monotonicMs() : before.stillSince,
    };
    this.#seen.set(name, seen);
    return seen;
  }
}

function reasonOf({ heldBy, waitsFor }: ProjectionStatus): string {
  if (waitsFor !== null) return `: ${waitsFor}`;
  return heldBy === null ? ', and no node of this version fills it: start one with the role projections' : '';
}
