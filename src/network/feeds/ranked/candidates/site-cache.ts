import { limits } from '../../../../config/limits.ts';
import { comparePositions, type Position } from '../../../../events/position.ts';
import { CachedValue, type Lifetime } from '../../../../platform/cached-value.ts';
import type { Clock } from '../../../../platform/clock.ts';
import type { ReadModel } from '../../../model/ports/read-model.ts';
import type { Candidate } from '../feed.ts';

interface Loaded {
  /** The candidates reflect every event up to here. */
  readonly position: Position | null;
  readonly candidates: readonly Candidate[];
}

/** Fewer candidates are cheap to load again, and on so small a site people notice each like. */
const cachedMin = 100;

/** Shares the candidates of the source `popular` among all viewers. */
export class SiteCandidates {
  readonly #readModel: Pick<ReadModel, 'position'>;
  readonly #clock: Clock;
  readonly #byKey = new Map<string, CachedValue<Loaded>>();

  constructor(readModel: Pick<ReadModel, 'position'>, clock: Clock) {
    this.#readModel = readModel;
    this.#clock = clock;
  }

  /** `load` must depend only on `key`, of which there must be few. The result is at least as recent as `atLeast`. */
  async get(key: string, atLeast: Position | undefined, load: () => Promise<readonly Candidate[]>): Promise<readonly Candidate[]> {
    const read = async () => ({ position: await this.#readModel.position('network'), candidates: await load() });
    if (!this.#byKey.has(key)) this.#byKey.set(key, new CachedValue(read, this.#clock, lifetimeOf));
    const { position, candidates } = await this.#byKey.get(key)!.get();
    return atLeast && (position === null || comparePositions(position, atLeast) < 0) ? load() : candidates;
  }
}

function lifetimeOf({ candidates }: Loaded): Lifetime {
  const staleMsMax = candidates.length < cachedMin ? 0 : limits.feedSiteCachedMs;
  return { ttlMs: staleMsMax / 2, staleMsMax };
}
