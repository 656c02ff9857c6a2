import { connect, headers } from 'nats';
import { natsStreamOf, subjectOf } from '../../src/events/jetstream/message.ts';
import type { StreamName } from '../../src/events/ids.ts';
import { impossibleLastSequence } from '../../src/events/jetstream/fence.ts';
import { eventually } from './wait-for.ts';

/**
 * Continuously probes the log's leader with a plain NATS client. This gives a baseline for the downtime that the servers themselves cause.
 */
export interface LeaderProbe {
  /** Returns the name of the log's leader. */
  leader(): Promise<string>;
  /** Resolves when all replicas have caught up. A restarted server that is still behind is as unavailable as a dead one. */
  inSync(): Promise<unknown>;
  /** Returns the longest time that a probe waited for a reply since the previous call. */
  longestWaitMs(): number;
  stop(): Promise<void>;
}

/** Use pings, as the nodes do, because a machine that fails does not close its connections. */
const timeouts = { timeout: 1_500, pingInterval: 2_000, maxPingOut: 2 };

/**
 * Probes with a publish that the leader always rejects, so the log is unchanged. A separate stream would not work: each stream elects its
 * own leader, four to nine seconds after a failure, so its downtime says little about another's.
 */
export async function startLeaderProbe(servers: readonly string[], space: string): Promise<LeaderProbe> {
  const connection = await connect({ servers: [...servers], maxReconnectAttempts: -1, reconnectTimeWait: 100, ...timeouts });
  const manager = await connection.jetstreamManager();
  const fence = headers();
  fence.set('Nats-Expected-Last-Subject-Sequence', String(impossibleLastSequence));
  const subject = subjectOf(space, 'nobody' as StreamName);
  let stopping = false;
  let longest = 0;
  let since = performance.now();

  /** Uses a short timeout, so that the result measures the outage rather than the timeout. */
  async function probeOnce(): Promise<boolean> {
    const reply = await connection.request(subject, new Uint8Array(), { headers: fence, timeout: 250 }).catch(() => undefined);
    if (reply === undefined) return false;
    const { error } = reply.json<{ error?: { err_code?: number } }>();
    if (error === undefined) throw new Error('the log accepted a probe that it should have rejected');
    return error.err_code === 10_071;
  }

  async function probeLoop(): Promise<void> {
    while (!stopping) {
      since = performance.now();
      while (!stopping && !(await probeOnce())) await pause(10);
      longest = Math.max(longest, performance.now() - since);
      await pause(20);
    }
  }
  const probing = probeLoop();
  // `stop` rethrows the error.
  probing.catch(() => undefined);
  return {
    leader: () =>
      eventually(async () => (await manager.streams.info(natsStreamOf(space))).cluster?.leader, 'the log has a leader', 60_000, 500),
    inSync: () =>
      eventually(
        async () => {
          // A single server is the leader and lists no replicas.
          const { leader, replicas = [] } = (await manager.streams.info(natsStreamOf(space))).cluster ?? {};
          return leader !== undefined && replicas.every(({ current }) => current);
        },
        'the log is in sync',
        60_000,
        100,
      ),
    longestWaitMs() {
      const worst = Math.max(longest, performance.now() - since);
      longest = 0;
      return worst;
    },
    async stop() {
      stopping = true;
      await probing.finally(() => connection.close());
    },
  };
}

function pause(ms: number): Promise<void> {
  return new Promise((resolve) => void setTimeout(resolve, ms));
}
