import type { NonEmpty } from '../../events/event-log.ts';

/** The queued items of one key. */
interface Lane<T> {
  items: T[];
  /** The index of the next item. Earlier items are finished and are removed in bulk. */
  nextIndex: number;
  /** The lane has no batch in flight. */
  free: boolean;
  /** Links in the doubly linked list of free lanes of the same length. */
  before: Lane<T> | undefined;
  after: Lane<T> | undefined;
}

/** Items of one key that are processed together. */
export interface LaneBatch<T> {
  readonly items: NonEmpty<T>;
  readonly lane: Lane<T>;
}

/** A lane is compacted when its finished items exceed this number and outnumber the queued ones. */
const compactionThreshold = 64;

/** A queue with one FIFO lane per key. Each lane has at most one batch in flight. */
export function createLaneQueue<T>(keyOf: (item: T) => unknown) {
  // Empty lanes are not deleted, because most keys recur and recreating them is slower.
  const lanes = new Map<unknown, Lane<T>>();
  const free = createLongestFirst<T>();
  let waiting = 0;

  return {
    /** The number of queued items in all lanes. */
    waiting: () => waiting,
    add(item: T): void {
      const key = keyOf(item);
      let lane = lanes.get(key);
      if (lane === undefined) lanes.set(key, (lane = { items: [], nextIndex: 0, free: true, before: undefined, after: undefined }));
      else if (lane.free) free.remove(lane);
      lane.items.push(item);
      if (lane.free) free.add(lane);
      waiting++;
    },
    /** Takes up to `max` items from the longest free lane. */
    take(max: number): LaneBatch<T> | undefined {
      const lane = free.take();
      if (lane === undefined) return undefined;
      lane.free = false;
      const items = nextItems(lane, max);
      waiting -= items.length;
      return { items, lane };
    },
    end({ lane }: LaneBatch<T>): void {
      lane.free = true;
      if (lane.nextIndex < lane.items.length) return free.add(lane);
      lane.items = [];
      lane.nextIndex = 0;
    },
  };
}

function nextItems<T>(lane: Lane<T>, max: number): NonEmpty<T> {
  const items = lane.items.slice(lane.nextIndex, lane.nextIndex + max) as unknown as NonEmpty<T>;
  lane.nextIndex += items.length;
  if (lane.nextIndex > compactionThreshold && lane.nextIndex * 2 > lane.items.length) {
    lane.items = lane.items.slice(lane.nextIndex);
    lane.nextIndex = 0;
  }
  return items;
}

/**
 * A priority queue of free lanes, longest first: a long lane that starts late would still be running after all others have finished. Lanes
 * of the same length form a linked list, so removal takes constant time.
 */
function createLongestFirst<T>() {
  const listsByLength: (Lane<T> | undefined)[] = [];
  let longest = 0;
  const lengthOf = (lane: Lane<T>) => lane.items.length - lane.nextIndex;

  const remove = (lane: Lane<T>): void => {
    const { before, after } = lane;
    if (before === undefined) listsByLength[lengthOf(lane)] = after;
    else before.after = after;
    if (after !== undefined) after.before = before;
    lane.before = undefined;
    lane.after = undefined;
  };

  return {
    remove,
    add(lane: Lane<T>): void {
      const length = lengthOf(lane);
      while (listsByLength.length <= length) listsByLength.push(undefined);
      const after = listsByLength[length];
      if (after !== undefined) after.before = lane;
      lane.after = after;
      listsByLength[length] = lane;
      longest = Math.max(longest, length);
    },
    take(): Lane<T> | undefined {
      while (longest > 0 && listsByLength[longest] === undefined) longest--;
      const lane = listsByLength[longest];
      if (lane !== undefined) remove(lane);
      return lane;
    },
  };
}
