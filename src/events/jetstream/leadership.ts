import type { Clock } from '../../platform/clock.ts';
import type { Logger } from '../../platform/logger.ts';
import { LogUnavailable } from '../event-log.ts';
import type { StreamInfo } from './api.ts';

// WHO MAY SAY WHERE A STREAM ENDS. A leader that was cut off goes on believing in itself for up to 20 s (`lostQuorumInterval` and its check, raft.go of
// nats-server 2.10). Until then it would answer from the past. A write would prove that it leads, but every write stays in the log for ever. So the leader is
// asked when it last heard from each replica, which STREAM.INFO tells. There are two cases, since replicas vote for any candidate, even while they hear
// their leader:
//
//   all were heard lately   A replica that hears its leader does not stand for election for `minElectionTimeout` (4 s). So nobody else can lead until that
//                           long after the oldest word. Until then, less a margin, the leader is not asked again.
//   one is silent           It may be dead, or stand for election where the leader cannot hear it. Then a majority must have been heard after the call
//                           began: they had voted for no other leader until then. So everything acknowledged before the call is known to this leader.
//                           Replicas speak once a second, and with every append.
//
// This assumes that the servers have the election time-out that is compiled in, that all clocks run at the same pace, and that a word of a replica takes less
// than `wordMs`. A leader that steps down on purpose knows it at once, and no longer answers.
const electionTimeoutMs = 4_000;
const marginMs = 1_000;
const wordMs = 50;

/** How long the leader may take to show that it still leads: two of the heartbeats, which come every second, and some more. */
export const leaderTimeoutMs = 2_500;

/** How often it is asked again in that time. */
const leaderPollMs = 50;

/** Silence of a replica after which it is worth a line in the logs. */
const replicaSilentMs = 10_000;

export interface Leadership {
  /** How many copies there are, as far as is known. An operator may change it at any time. */
  readonly replicas: number;
  /** Until when, on the monotonic clock, the leader's answers are the present. @throws {LogUnavailable} when nobody can tell. */
  confirm(): Promise<number>;
}

export interface LeadershipOptions {
  /** Asks the leader. */
  readonly info: () => Promise<StreamInfo>;
  /** As many as there were when the log was opened. */
  readonly replicas: number;
  readonly clock: Clock;
  readonly logger: Logger;
}

export function createLeadership({ info, clock, logger, ...options }: LeadershipOptions): Leadership {
  const tellSilent = createSilenceReport(logger);
  let { replicas } = options;
  let validUntil = -Infinity;
  let asking: Promise<Answer> | undefined;

  interface Answer {
    readonly sentAt: number;
    /** When each of the other replicas was last heard, on our clock: at the latest possible. */
    readonly heardAt: readonly number[];
  }

  async function ask(): Promise<Answer> {
    const sentAt = clock.monotonicMs();
    const found = await info();
    replicas = found.config.num_replicas;
    const others = found.cluster?.replicas ?? [];
    // One that was never heard has 0, or half a century.
    const heardAt = others.map(({ active }) => (active > 0 ? sentAt - active / 1e6 : -Infinity));
    tellSilent(silentReplicas(found));
    return { sentAt, heardAt };
  }

  /** What the answer proves, to a call that began then. */
  function provenUntil({ sentAt, heardAt }: Answer, began: number): number {
    // Alone it leads. If it gets replicas, they too need the time of an election to lead without it.
    if (replicas === 1) return sentAt + electionTimeoutMs - marginMs;
    if (heardAt.length !== replicas - 1) return -Infinity;
    const all = Math.min(...heardAt) + electionTimeoutMs - marginMs;
    if (clock.monotonicMs() < all) return all;
    const majority = heardAt.filter((at) => at > began + wordMs).length + 1 > replicas / 2;
    return majority ? Infinity : -Infinity;
  }

  async function confirm(): Promise<number> {
    const began = clock.monotonicMs();
    for (;;) {
      if (clock.monotonicMs() < validUntil) return validUntil;
      asking ??= ask().finally(() => (asking = undefined));
      const until = provenUntil(await asking, began);
      // A majority proves it to this call alone.
      if (until === Infinity) return Infinity;
      validUntil = Math.max(validUntil, until);
      if (clock.monotonicMs() < validUntil) continue;
      if (clock.monotonicMs() - began > leaderTimeoutMs)
        throw new LogUnavailable('no leader of the event log can show that a majority of its replicas follows it');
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

/** Names of the servers that the leader has not heard for a while, or never. */
export function silentReplicas({ cluster }: Pick<StreamInfo, 'cluster'>): readonly string[] {
  return (cluster?.replicas ?? []).filter(({ active }) => active <= 0 || active > replicaSilentMs * 1e6).map(({ name }) => name);
}

/** A silent replica counts as dead, and the log survives the death of a minority only: so each change is worth a line. */
function createSilenceReport(logger: Logger): (names: readonly string[]) => void {
  let told = '';
  return (names) => {
    const before = told;
    told = names.join(', ');
    if (told === before) return;
    if (names.length === 0) return logger.info({}, 'the leader of the event log hears all its replicas again');
    logger.warn(
      { servers: names },
      'the leader of the event log does not hear some replicas: one whose server runs may need a restart of it',
    );
  };
}
