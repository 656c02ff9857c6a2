import type { NonEmpty } from '../../../events/event-log.ts';

/** The items of one key that wait for their turn. */
interface Lane<T> {
  items: T[];
  /** Index of the next item. Those before it are done, and are dropped many at once. */
  next: number;
  /** A free lane is not at work, and something waits in it. */
  free: boolean;
  /** Neighbours among the free lanes of the same length. */
  before: Lane<T> | undefined;
  after: Lane<T> | undefined;
}

/** Items of one key that are worked on together. */
export interface LaneBatch<T> {
  readonly items: NonEmpty<T>;
  readonly lane: Lane<T>;
}

/** A lane drops its done items when there are more of them than this, and more than still wait. */
const doneMax = 64;

/** Sorts items into lanes, one for each key. A lane gives its next items only when its last lane batch has ended. */
export function createLaneQueue<T>(keyOf: (item: T) => unknown) {
  // Lanes stay to the end: most keys come back, and a map that is emptied all the time costs more.
  const lanes = new Map<unknown, Lane<T>>();
  const free = createLongestFirst<T>();
  let waiting = 0;

  return {
    /** Items that wait, over all lanes. */
    waiting: () => waiting,
    add(item: T): void {
      const key = keyOf(item);
      let lane = lanes.get(key);
      if (lane === undefined) lanes.set(key, (lane = { items: [], next: 0, free: true, before: undefined, after: undefined }));
      else if (lane.free) free.remove(lane);
      lane.items.push(item);
      if (lane.free) free.add(lane);
      waiting++;
    },
    /** The next items, at most `max`, of the free lane in which most wait. */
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
      if (lane.next < lane.items.length) return free.add(lane);
      lane.items = [];
      lane.next = 0;
    },
  };
}

function nextItems<T>(lane: Lane<T>, max: number): NonEmpty<T> {
  const items = lane.items.slice(lane.next, lane.next + max) as unknown as NonEmpty<T>;
  lane.next += items.length;
  if (lane.next > doneMax && lane.next * 2 > lane.items.length) {
    lane.items = lane.items.slice(lane.next);
    lane.next = 0;
  }
  return items;
}

/**
 * Free lanes, the longest first: begun late, it would be at work alone when all others are through.
 * Lanes of one length are chained, so that each can be taken out at once.
 */
function createLongestFirst<T>() {
  const firstOfLength: (Lane<T> | undefined)[] = [];
  let longest = 0;
  const lengthOf = (lane: Lane<T>) => lane.items.length - lane.next;

  const remove = (lane: Lane<T>): void => {
    const { before, after } = lane;
    if (before === undefined) firstOfLength[lengthOf(lane)] = after;
    else before.after = after;
    if (after !== undefined) after.before = before;
    lane.before = undefined;
    lane.after = undefined;
  };

  return {
    remove,
    add(lane: Lane<T>): void {
      const length = lengthOf(lane);
      while (firstOfLength.length <= length) firstOfLength.push(undefined);
      const after = firstOfLength[length];
      if (after !== undefined) after.before = lane;
      lane.after = after;
      firstOfLength[length] = lane;
      longest = Math.max(longest, length);
    },
    take(): Lane<T> | undefined {
      while (longest > 0 && firstOfLength[longest] === undefined) longest--;
      const lane = firstOfLength[longest];
      if (lane !== undefined) remove(lane);
      return lane;
    },
  };
}
