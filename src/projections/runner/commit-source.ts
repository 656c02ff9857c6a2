import type { Position } from '../../events/position.ts';
import { LogCorrupt, type EventLog, type RecordedCommit } from '../../events/event-log.ts';
import type { StreamName } from '../../events/ids.ts';

/** A bounded read-ahead buffer, which reads from the log while earlier commits are being applied. */
export interface CommitSource {
  /**
   * Returns buffered commits with up to about `eventsMax` events, waiting until there is at least one commit. Returns undefined once the
   * source is closed or aborted, or the log is closed.
   * A subscription error is thrown after the commits that preceded it have been returned.
   */
  take(eventsMax: number): Promise<readonly RecordedCommit[] | undefined>;
  /** The number of buffered events. */
  waiting(): number;
  close(): void;
}

export function openCommitSource(
  log: EventLog,
  after: Position | 'start',
  options: { readAheadEvents: number; signal: AbortSignal },
): CommitSource {
  const closing = new AbortController();
  const signal = AbortSignal.any([closing.signal, options.signal]);
  const check = createPredecessorCheck(after === 'start' ? 0 : after.commit);
  let buffered: RecordedCommit[] = [];
  let waiting = 0;
  let ended = false;
  let failure: unknown;
  let wakeTaker = () => {};
  let wakeReader = () => {};
  const wakeBoth = () => {
    wakeTaker();
    wakeReader();
  };
  signal.addEventListener('abort', wakeBoth, { once: true });

  const readAhead = async () => {
    try {
      for await (const batch of log.subscribe(after, signal)) {
        for (const commit of batch) {
          check(commit);
          buffered.push(commit);
          waiting += commit.events.length;
        }
        wakeTaker();
        while (waiting >= options.readAheadEvents && !signal.aborted) await new Promise<void>((resolve) => (wakeReader = resolve));
      }
    } catch (cause) {
      failure = cause;
    }
    ended = true;
    wakeTaker();
  };
  void readAhead();

  return {
    take: async (eventsMax) => {
      while (buffered.length === 0 && !ended && !signal.aborted) await new Promise<void>((resolve) => (wakeTaker = resolve));
      if (signal.aborted) return undefined;
      if (buffered.length === 0) {
        if (failure !== undefined) throw failure;
        return undefined;
      }
      let events = 0;
      let count = 0;
      do {
        events += buffered[count]!.events.length;
        count += 1;
      } while (count < buffered.length && events + buffered[count]!.events.length <= eventsMax);
      const taken = buffered;
      buffered = count === taken.length ? [] : taken.splice(count);
      waiting -= events;
      wakeReader();
      return taken;
    },
    waiting: () => waiting,
    close: () => {
      closing.abort();
      signal.removeEventListener('abort', wakeBoth);
    },
  };
}

/** The number of streams tracked for gap detection, at about 150 bytes each. */
export const chainCheckStreamsMax = 100_000;

/**
 * Returns a function that detects missing commits in a subscription. A commit's predecessor must be the last commit seen in its stream, or
 * precede the start of the subscription. After a stream is evicted from the bounded cache, its next commit cannot be fully checked.
 * The function throws `LogCorrupt` at the first commit after a gap.
 */
export function createPredecessorCheck(startedAfter: number): (commit: RecordedCommit) => void {
  const last = new Map<StreamName, number>();
  // Reuse one iterator, because a new one would have to skip all deleted entries each time.
  let byAge: Iterator<[StreamName, number], undefined> | undefined;
  let untrackedUpTo = startedAfter;
  return ({ stream, commit, predecessor }) => {
    const known = last.get(stream);
    const broken = known === undefined ? predecessor !== null && predecessor > untrackedUpTo : predecessor !== known;
    if (broken) {
      throw new LogCorrupt(
        `commit ${commit} of ${stream} follows ${predecessor ?? 'none'}, but the last one seen there is ${known ?? 'none'}: a commit is missing`,
      );
    }
    last.set(stream, commit);
    if (last.size > chainCheckStreamsMax) {
      const oldest = (byAge ??= last.entries()).next().value;
      last.delete(oldest![0]);
      untrackedUpTo = Math.max(untrackedUpTo, oldest![1]);
    }
  };
}
