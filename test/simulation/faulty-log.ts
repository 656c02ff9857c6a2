import type { Clock } from '../../src/platform/clock.ts';
import {
  AppendOutcomeUnknown,
  LogUnavailable,
  WrongExpectedVersion,
  type EventLog,
  type ExpectedVersion,
  type NewCommit,
  type NonEmpty,
  type RecordedCommit,
  type StreamHead,
} from '../../src/events/event-log.ts';
import { headAfter } from '../../src/events/stream-chain.ts';
import type { StreamName } from '../../src/events/ids.ts';
import type { Position } from '../../src/events/position.ts';
import type { Random } from '../../src/platform/random.ts';

/** Deliberate bugs that the simulation must detect. */
export type LogMutant =
  | 'skips-the-version-check'
  | 'forgets-commands'
  | 'skips-the-head-check'
  | 'trusts-stale-heads'
  | 'acknowledges-before-writing';

export interface Faults {
  /** If false, everything is delivered promptly. */
  on: boolean;
}

/**
 * Simulates one node's connection to the log. It adds latency, loses appends and replies, applies appends late, and hangs once the node has
 * crashed.
 */
export function createFaultyLog(options: { inner: EventLog; clock: Clock; random: Random; faults: Faults; mutant?: LogMutant }) {
  const { clock, random, faults, mutant } = options;
  let crashed = false;
  const inner = mutant === undefined ? options.inner : mutated(options.inner, mutant, clock, () => crashed);

  const happens = (chance: number) => faults.on && random.float() < chance;
  const travel = () => clock.sleep(faults.on ? random.float() * 30 : 1);
  /** A crashed node never receives the result. */
  const alive = <T>(value: T): Promise<T> => (crashed ? new Promise(() => {}) : Promise.resolve(value));
  const fail = (error: Error): Promise<never> => (crashed ? new Promise(() => {}) : Promise.reject(error));

  async function withFaults<Written>(write: () => Promise<Written>): Promise<Written> {
    await travel();
    if (happens(0.03)) return fail(new LogUnavailable('simulated: no space left'));
    if (happens(0.03)) return fail(new AppendOutcomeUnknown('simulated: not written'));
    if (happens(0.03)) {
      void clock
        .sleep(random.float() * 3_000)
        .then(write)
        .catch(() => {});
      return fail(new AppendOutcomeUnknown('simulated: written later, perhaps'));
    }
    const outcome = await write().catch((error: unknown) => error as Error);
    await travel();
    if (happens(0.05)) return fail(new AppendOutcomeUnknown('simulated: the reply was lost'));
    return outcome instanceof Error ? fail(outcome) : alive(outcome);
  }

  /** The stale head of each stream, which limits reads until the next stale-tolerant head lookup. */
  const staleHeads = new Map<StreamName, number>();

  async function* read(stream: StreamName, fromVersion?: number): AsyncGenerator<readonly RecordedCommit[]> {
    await travel();
    if (happens(0.03)) throw new LogUnavailable('simulated: cannot read');
    for await (const batch of inner.read(stream, fromVersion)) {
      const visible = batch.filter(({ commit }) => commit <= (staleHeads.get(stream) ?? Infinity));
      if (visible.length > 0) yield await alive(visible);
      await travel();
    }
  }

  async function head(stream: StreamName, how?: { readonly allowStale: boolean }): Promise<ExpectedVersion> {
    await travel();
    if (happens(0.03)) throw new LogUnavailable('simulated: cannot read the head');
    if (!how?.allowStale && mutant !== 'trusts-stale-heads') return alive(await inner.head(stream));
    const past = happens(0.2) ? await staleHead(stream) : undefined;
    if (past === undefined) staleHeads.delete(stream);
    else staleHeads.set(stream, past.position.commit);
    return alive(past ?? (await inner.head(stream)));
  }

  /** Returns an earlier head, as a former leader would before noticing that it was replaced. */
  async function staleHead(stream: StreamName): Promise<StreamHead | undefined> {
    const heads: StreamHead[] = [];
    for await (const batch of inner.read(stream)) heads.push(...batch.map((commit) => headAfter(inner.id, commit)));
    return heads[Math.floor(random.float() * heads.length)];
  }

  async function commitAt(position: Position): Promise<RecordedCommit | undefined> {
    await travel();
    if (happens(0.03)) throw new LogUnavailable('simulated: cannot read');
    // A stale replica may not have the commit yet.
    if (happens(0.05)) return alive(undefined);
    return alive(await inner.commitAt(position));
  }

  const { appendAll } = inner;
  const log: EventLog = {
    ...inner,
    append: (stream, expected, commit) => withFaults(() => inner.append(stream, expected, commit)),
    ...(appendAll && { appendAll: (stream, expected, commits) => withFaults(() => appendAll(stream, expected, commits)) }),
    read,
    commitAt,
    head,
  };
  return {
    log,
    crash() {
      crashed = true;
    },
  };
}

/** Removes `appendAll`, to imitate an adapter that lacks it. */
export function withoutAppendAll(log: EventLog): EventLog {
  const without: { -readonly [Key in keyof EventLog]: EventLog[Key] } = { ...log };
  delete without.appendAll;
  return without;
}

/** Replaces both `append` and `appendAll` with one function. */
export function withAppend(log: EventLog, append: (...args: Parameters<AppendAll>) => ReturnType<AppendAll>): EventLog {
  return {
    ...log,
    async append(stream, expected, commit) {
      const [head] = await append(stream, expected, [commit]);
      return head;
    },
    ...(log.appendAll && { appendAll: append }),
  };
}

type AppendAll = NonNullable<EventLog['appendAll']>;

/** Calls `append` or `appendAll`, as appropriate. */
export async function appendTo(log: EventLog, ...[stream, expected, commits]: Parameters<AppendAll>): Promise<NonEmpty<StreamHead>> {
  return commits.length === 1 || log.appendAll === undefined
    ? [await log.append(stream, expected, commits[0])]
    : log.appendAll(stream, expected, commits);
}

function mutated(inner: EventLog, mutant: LogMutant, clock: Clock, crashed: () => boolean): EventLog {
  switch (mutant) {
    case 'skips-the-version-check':
      return withAppend(inner, async (stream, expected, commits) => {
        try {
          return await appendTo(inner, stream, expected, commits);
        } catch (error) {
          if (!(error instanceof WrongExpectedVersion)) throw error;
          const written = await appendTo(inner, stream, await inner.head(stream), commits);
          return headsAfter(expected, commits, (index) => written[index]!.position.commit, inner);
        }
      });
    case 'acknowledges-before-writing':
      // Acknowledge before the sync, so that a crash loses acknowledged commits.
      return withAppend(inner, async (stream, expected, commits) => {
        const last = (await inner.tail())?.position.commit ?? 0;
        void clock.sleep(5).then(() => (crashed() ? undefined : appendTo(inner, stream, expected, commits).catch(() => {})));
        return headsAfter(expected, commits, (index) => last + 1 + index, inner);
      });
    case 'forgets-commands':
      return {
        ...inner,
        async *read(stream, fromVersion) {
          for await (const batch of inner.read(stream, fromVersion)) yield batch.map(withoutMetadata);
        },
        async commitAt(position) {
          const commit = await inner.commitAt(position);
          return commit && withoutMetadata(commit);
        },
      };
    case 'trusts-stale-heads':
      // This mutant is implemented in `head` above.
      return inner;
    case 'skips-the-head-check': {
      // Return the last head that this node saw, which is equivalent to not checking at all.
      const seen = new Map<StreamName, ExpectedVersion>();
      return {
        ...withAppend(inner, async (stream, expected, commits) => {
          const heads = await appendTo(inner, stream, expected, commits);
          seen.set(stream, heads.at(-1)!);
          return heads;
        }),
        async *read(stream, fromVersion) {
          for await (const batch of inner.read(stream, fromVersion)) {
            seen.set(stream, await inner.head(stream));
            yield batch;
          }
        },
        head: async (stream) => seen.get(stream) ?? inner.head(stream),
      };
    }
  }
}

/** Returns the heads that the commits would have if `expected` were the current head. */
function headsAfter(
  expected: ExpectedVersion,
  commits: NonEmpty<NewCommit>,
  numberOf: (index: number) => number,
  { id }: EventLog,
): NonEmpty<StreamHead> {
  let version = expected === 'no-stream' ? -1 : expected.version;
  const heads = commits.map(({ events }, index) => ({
    version: (version += events.length),
    position: { logId: id, commit: numberOf(index), index: events.length - 1 },
  }));
  return heads as unknown as NonEmpty<StreamHead>;
}

function withoutMetadata(commit: RecordedCommit): RecordedCommit {
  const copy: { -readonly [Key in keyof RecordedCommit]: RecordedCommit[Key] } = { ...commit };
  delete copy.metadata;
  return copy;
}
