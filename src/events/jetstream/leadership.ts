import type { Clock } from '../../platform/clock.ts';
import type { Logger } from '../../platform/logger.ts';
import { LogUnavailable } from '../event-log.ts';
import type { StreamInfo } from './api.ts';

// Confirms that the JetStream leader is still the leader, so that reading a stream's head from it is linearizable.
//
// A partitioned leader takes up to 20 s to step down (see `lostQuorumInterval` and its check in raft.go of nats-server 2.10), and serves
// stale reads until then. A write would prove leadership, but it would stay in the log forever. Instead, we use STREAM.INFO to find out
// when the leader last had contact with each follower. Followers vote for any candidate, even while they are in contact with their leader,
// so there are two cases:
//
// 1. All followers had recent contact. A follower does not start an election until `minElectionTimeout` (4 s) after its last contact, so no
//    other leader can exist until 4 s after the oldest contact. This gives a lease: until it expires, minus a margin, no further check is
//    needed.
// 2. A follower is unresponsive. It may be dead, or it may be running an election that the leader cannot see. In this case, a majority must
//    have had contact after the call began. They had not elected another leader by then, so this leader has every append that was
//    acknowledged before the call. Followers contact the leader once a second and with every append.
//
// This assumes that the servers use their compiled-in election timeout, that all clocks run at the same rate, and that a follower's message
// arrives within `messageDelayMaxMs`. A leader that steps down voluntarily is safe, because it stops replying immediately.
const electionTimeoutMs = 4_000;
const marginMs = 1_000;
const messageDelayMaxMs = 50;

/** How long to wait for confirmation: two one-second heartbeats, plus a margin. */
export const leaderTimeoutMs = 2_500;

/** The polling interval while waiting for confirmation. */
const leaderPollMs = 50;

/** A replica is reported as unresponsive after this long without contact. */
const replicaTimeoutMs = 10_000;

export interface Leadership {
  /** The last known replica count. An operator can change it at any time. */
  readonly replicas: number;
  /**
   * Returns the monotonic time until which the caller can trust reads from the leader.
   * @throws {LogUnavailable} if leadership cannot be confirmed.
   */
  confirm(): Promise<number>;
}

export interface LeadershipOptions {
  /** Fetches STREAM.INFO from the leader. */
  readonly info: () => Promise<StreamInfo>;
  /** The replica count when the log was opened. */
  readonly replicas: number;
  readonly clock: Clock;
  readonly logger: Logger;
}

export function createLeadership({ info, clock, logger, ...options }: LeadershipOptions): Leadership {
  const reportUnresponsive = createReplicaReport(logger);
  let { replicas } = options;
  let validUntil = -Infinity;
  let pendingReport: Promise<ContactReport> | undefined;

  interface ContactReport {
    readonly sentAt: number;
    /** A lower bound for the time of the leader's last contact with each follower, on our monotonic clock. */
    readonly lastContacts: readonly number[];
  }

  async function fetchReport(): Promise<ContactReport> {
    const sentAt = clock.monotonicMs();
    const found = await info();
    replicas = found.config.num_replicas;
    const followers = found.cluster?.replicas ?? [];
    // For a follower that has never had contact, `active` is either 0 or about half a century.
    const lastContacts = followers.map(({ active }) => (active > 0 ? sentAt - active / 1e6 : -Infinity));
    reportUnresponsive(unresponsiveReplicas(found));
    return { sentAt, lastContacts };
  }

  /** Returns the time until which the report proves leadership, for a call that started at `startedAt`. */
  function provenUntil({ sentAt, lastContacts }: ContactReport, startedAt: number): number {
    // A single server is always the leader. If replicas are added, they also need an election timeout before they can replace it.
    if (replicas === 1) return sentAt + electionTimeoutMs - marginMs;
    if (lastContacts.length !== replicas - 1) return -Infinity;
    const leaseEnd = Math.min(...lastContacts) + electionTimeoutMs - marginMs;
    if (clock.monotonicMs() < leaseEnd) return leaseEnd;
    const majority = lastContacts.filter((at) => at > startedAt + messageDelayMaxMs).length + 1 > replicas / 2;
    return majority ? Infinity : -Infinity;
  }

  async function confirm(): Promise<number> {
    const startedAt = clock.monotonicMs();
    for (;;) {
      if (clock.monotonicMs() < validUntil) return validUntil;
      pendingReport ??= fetchReport().finally(() => (pendingReport = undefined));
      const until = provenUntil(await pendingReport, startedAt);
      // Proof by a majority (case 2) is valid only for this call, so it is not cached.
      if (until === Infinity) return Infinity;
      validUntil = Math.max(validUntil, until);
      if (clock.monotonicMs() < validUntil) continue;
      if (clock.monotonicMs() - startedAt > leaderTimeoutMs)
        throw new LogUnavailable('no leader of the event log can confirm that it is in contact with a majority of the replicas');
      await clock.sleep(leaderPollMs);
    }
  }

  return {
    get replicas() {
      return replicas;
    },
    confirm,
  };
}

/** Returns the names of the servers that have had no recent contact with the leader. */
export function unresponsiveReplicas({ cluster }: Pick<StreamInfo, 'cluster'>): readonly string[] {
  return (cluster?.replicas ?? []).filter(({ active }) => active <= 0 || active > replicaTimeoutMs * 1e6).map(({ name }) => name);
}

/** Logs every change in the set of unresponsive replicas, because the log survives only the loss of a minority. */
function createReplicaReport(logger: Logger): (names: readonly string[]) => void {
  let reported = '';
  return (names) => {
    const before = reported;
    reported = names.join(', ');
    if (reported === before) return;
    if (names.length === 0) return logger.info({}, 'all event log replicas are responding again');
    logger.warn({ servers: names }, 'some event log replicas are not responding; if their servers are running, they may need a restart');
  };
}
