import type { LogId } from '../src/events/ids.ts';
import { built } from './built.ts';
import { serveCalls } from './calls.ts';
import { createGeneratedFollows, type FollowsSize } from './generated-follows.ts';

// Requires `--expose-gc` and a dedicated process.

export interface IndexMemory {
  readonly follows: number;
  readonly bytes: number;
  readonly seconds: number;
}

const handlers = {
  /** Loads the index that gateways keep for timelines. */
  async measure(size: FollowsSize): Promise<IndexMemory> {
    const { loadTimelineIndex } = await built('dist/network/feeds/timelines/memory/load.js');
    const before = residentBytes();
    const startedAt = performance.now();
    const index = await loadTimelineIndex(createGeneratedFollows(size), { id: 'generated' as LogId }, Infinity);
    const seconds = (performance.now() - startedAt) / 1_000;
    const bytes = residentBytes() - before;
    // Use the index last, so that it is not collected before it is measured.
    return { follows: index.relations.size.follows, bytes, seconds };
  },
};
export type IndexMemoryCalls = typeof handlers;

serveCalls(handlers);

/** The resident set size after full collections. */
function residentBytes(): number {
  for (let pass = 0; pass < 3; pass += 1) globalThis.gc!();
  return process.memoryUsage.rss();
}
