import { comparePositions, positionOrNull } from '../../../events/position.ts';
import type { Position } from '../../../events/position.ts';
import { findCheckpoint } from '../../../projections/runner/checkpoints.ts';
import { FollowedIndex } from './followed-index.ts';
import type { TimelineIndexPorts } from './followed-index.ts';
import type { TimelineIndex } from './timeline-index.ts';
import { SharedRead } from './shared-read.ts';

/** The index is mostly a few milliseconds behind the read model. After that long the read model answers itself. */
const indexBehindMs = 50;

/** The index for as long as it knows all that the read model knows. */
export class CurrentIndex {
  readonly #followed: FollowedIndex;
  readonly #checkpoint: SharedRead<{ readonly position: Position | null; readonly generation: string | undefined }>;
  /** It was too far behind when it was last asked. */
  #isBehind = false;

  constructor(ports: TimelineIndexPorts) {
    this.#followed = new FollowedIndex(ports);
    this.#checkpoint = new SharedRead(async () => {
      const found = await findCheckpoint(ports.database, 'network4');
      return { position: positionOrNull(ports.log.id, found?.place ?? null), generation: found?.generation };
    });
  }

  close(): Promise<void> {
    return this.#followed.close();
  }

  /** Undefined: ask the read model. What comes changes with the log, so take what you need at once. */
  async get(): Promise<{ readonly index: TimelineIndex; readonly position: Position } | undefined> {
    return (await this.#isUpToDate()) ? this.#followed.current : undefined;
  }

  async #isUpToDate(): Promise<boolean> {
    const before = this.#followed.current;
    if (before === undefined) return false;
    const { position, generation } = await this.#checkpoint.ask();
    if (generation !== before.generation) {
      this.#followed.reload();
      return false;
    }
    // A crash of the database has taken rows back.
    if (position === null || comparePositions(position, before.position) < 0) return false;
    const { current } = this.#followed;
    if (current !== undefined && comparePositions(current.position, position) >= 0) this.#isBehind = false;
    else if (this.#isBehind) return false;
    else this.#isBehind = !(await this.#followed.waitFor(position, indexBehindMs));
    return !this.#isBehind;
  }
}
