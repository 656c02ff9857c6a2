import type { Clock } from '../clock.ts';

// Hedged reads. Any replica may serve a read, which takes load off the leader. However, NATS keeps routing reads to a failed replica until
// it closes that connection, which takes 10 to 90 seconds by default. An actor reads its stream one message at a time, so it would wait for
// that replica repeatedly. If a replica is slow, the read is therefore also sent to the leader, and for a while all reads go to both
// immediately.

/** How long to wait for a replica before hedging. This is far above the latency of a busy server. */
const hedgeAfterMs = 100;

/** How long reads are hedged immediately after a replica failed to respond. */
const eagerHedgingMs = 5_000;

/**
 * Resolves with the first reply from any replica or the leader.
 * @throws the error of the first request if none succeeds.
 */
export type HedgedRead = <T>(anyReplica: () => Promise<T>, leader: () => Promise<T>) => Promise<T>;

export function createHedgedRead(clock: Clock): HedgedRead {
  let hedgeEagerlyUntil = -Infinity;

  return async function hedgedRead(anyReplica, leader) {
    if (clock.monotonicMs() < hedgeEagerlyUntil) return firstSuccess([anyReplica(), leader()]);
    let isPending = true;
    let cancel = () => {};
    const hedgeDelay = new Promise<void>((resolve) => (cancel = clock.after(hedgeAfterMs, resolve)));
    const first = anyReplica().finally(() => {
      isPending = false;
      cancel();
    });
    await Promise.race([first, hedgeDelay]);
    if (!isPending) return first;
    const reply = await firstSuccess([first, anyReplica(), leader()]);
    if (isPending) hedgeEagerlyUntil = clock.monotonicMs() + eagerHedgingMs;
    return reply;
  };
}

function firstSuccess<T>(requests: readonly Promise<T>[]): Promise<T> {
  return Promise.any(requests).catch((error: AggregateError) => Promise.reject(error.errors[0] as Error));
}
