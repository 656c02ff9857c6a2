import type { Clock } from '../../platform/clock.ts';
import type { Supervisor } from './processes.ts';

// NATS servers have failure modes that only a restart fixes:
// - A full disk disables JetStream (2.10) or stops a stream from accepting messages (2.15), even after space is freed.
// - About 1 in 30 new clusters permanently excludes a server, whose own health check still passes (2.10).
// - About 1 in 350 new clusters never elects a leader, although all servers are connected (2.10).
// - About 1 in 100 restarted servers receives from its peers but cannot reach them, so it neither votes nor replicates (2.10).

/** A server is restarted after it fails two consecutive polls. */
export const natsHealthPollMs = 4_000;

/** A server counts as excluded after this long without contact with the leader. Heartbeats are sent every second. */
const contactTimeoutMs = 10_000;

/** All servers are restarted after this many consecutive polls without a leader. They are unavailable in that state anyway. */
export const natsLeaderlessPolls = 5;

export interface NatsServerState {
  readonly name: string;
  /** The server ran out of disk space and has stopped writing. */
  readonly isStuck: boolean;
  /** Undefined if the server does not respond or has JetStream disabled. */
  readonly meta: MetaCluster | undefined;
}

/** The JetStream meta group, as reported by `/jsz`. */
export interface MetaCluster {
  readonly leader?: string;
  /** Only the leader's list is reliable, because followers do not contact each other. Before 2.15, followers report no list. */
  readonly replicas?: readonly {
    readonly name: string;
    /** Nanoseconds since the last contact with the leader, or 0 if there was none. */
    readonly active: number;
  }[];
}

export interface NatsHealth {
  /** All servers respond, but none is the leader. */
  readonly isLeaderless: boolean;
  /** A running server that has no contact with the leader. */
  readonly excluded: string | undefined;
  readonly stuck: readonly string[];
}

export function assessNatsHealth(servers: readonly NatsServerState[]): NatsHealth {
  const leader = servers.find(({ name, meta }) => meta?.leader === name);
  const isInContact = (name: string): boolean => {
    const active = leader?.meta?.replicas?.find((replica) => replica.name === name)?.active ?? 0;
    return name === leader?.name || (active > 0 && active < contactTimeoutMs * 1e6);
  };
  return {
    isLeaderless: servers.every(({ meta }) => meta !== undefined && meta.leader === undefined),
    excluded: leader && servers.find(({ name, meta }) => meta !== undefined && !isInContact(name))?.name,
    stuck: servers.filter(({ isStuck }) => isStuck).map(({ name }) => name),
  };
}

export interface SupervisedServers {
  readonly names: readonly string[];
  health(): Promise<NatsHealth>;
  hasFreeSpace(): Promise<boolean>;
}

/** Restarts servers that cannot recover on their own, until the signal aborts. */
export async function superviseNatsHealth(
  servers: SupervisedServers,
  processes: Pick<Supervisor, 'restart'>,
  clock: Clock,
  signal: AbortSignal,
): Promise<void> {
  let suspects: readonly string[] = [];
  let leaderlessPolls = 0;
  while (!signal.aborted) {
    await clock.sleep(natsHealthPollMs, signal);
    const { isLeaderless, excluded, stuck } = await servers.health();
    leaderlessPolls = isLeaderless ? leaderlessPolls + 1 : 0;
    if (leaderlessPolls === natsLeaderlessPolls) {
      for (const name of servers.names) processes.restart(name);
      leaderlessPolls = 0;
    }
    const unhealthy = [...(excluded === undefined ? [] : [excluded]), ...(stuck.length > 0 && (await servers.hasFreeSpace()) ? stuck : [])];
    for (const name of unhealthy) if (suspects.includes(name)) processes.restart(name);
    suspects = unhealthy.filter((name) => !suspects.includes(name));
  }
}
