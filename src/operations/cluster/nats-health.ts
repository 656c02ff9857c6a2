import type { Clock } from '../../platform/clock.ts';
import type { Processes } from './processes.ts';

// NATS servers have faults that only a restart ends:
// - On a full disk, JetStream stops in a server (2.10), or a stream stops taking messages (2.15). With room again, it stays like that.
// - Of clusters that start for the first time, one in thirty leaves out a server for good (2.10). Its own health check does not show it.
// - In one of some 350 such starts all servers are connected and never agree on a leader (2.10).
// - One in a hundred servers that are started again hears the others and is not heard by them (2.10). It does not vote, and gets no data.

/** How often a cluster looks at its NATS servers. One that needs a restart at two looks in a row gets it. */
export const natsHealthPollMs = 4_000;

/** Silence after which the leader has lost a server. They speak once a second. */
const natsUnheardMs = 10_000;

/** Looks in a row without a leader, although all servers are there, after which all are restarted. Without a leader they can do nothing anyway. */
export const natsLeaderlessPolls = 5;

/** What one server says. */
export interface NatsServerState {
  readonly name: string;
  /** It has run out of space, and does not write any more. */
  readonly isStuck: boolean;
  /** Undefined while it does not answer, or JetStream is off in it. */
  readonly meta: MetaCluster | undefined;
}

/** The group of all JetStream servers, as `/jsz` shows it. */
export interface MetaCluster {
  /** Name of the server that leads the others. */
  readonly leader?: string;
  /** Only the list of the leader counts: the others do not hear each other. Servers before 2.15 have none then. */
  readonly replicas?: readonly {
    readonly name: string;
    /** Nanoseconds since the leader heard it. 0: never. */
    readonly active: number;
  }[];
}

export interface NatsHealth {
  /** All servers are there, and none leads. */
  readonly isLeaderless: boolean;
  /** A server that runs, and that the leader does not hear. */
  readonly leftOut: string | undefined;
  readonly stuck: readonly string[];
}

export function natsHealthOf(servers: readonly NatsServerState[]): NatsHealth {
  const leader = servers.find(({ name, meta }) => meta?.leader === name);
  const isHeard = (name: string): boolean => {
    const active = leader?.meta?.replicas?.find((replica) => replica.name === name)?.active ?? 0;
    return name === leader?.name || (active > 0 && active < natsUnheardMs * 1e6);
  };
  return {
    isLeaderless: servers.every(({ meta }) => meta !== undefined && meta.leader === undefined),
    leftOut: leader && servers.find(({ name, meta }) => meta !== undefined && !isHeard(name))?.name,
    stuck: servers.filter(({ isStuck }) => isStuck).map(({ name }) => name),
  };
}

export interface SupervisedServers {
  readonly names: readonly string[];
  health(): Promise<NatsHealth>;
  /** Is there room on their disk? */
  hasRoom(): Promise<boolean>;
}

/** Restarts servers that do not get well by themselves, until the signal aborts. */
export async function superviseNatsHealth(
  servers: SupervisedServers,
  processes: Pick<Processes, 'restart'>,
  clock: Clock,
  signal: AbortSignal,
): Promise<void> {
  let suspects: readonly string[] = [];
  let leaderlessPolls = 0;
  while (!signal.aborted) {
    await clock.sleep(natsHealthPollMs, signal);
    const { isLeaderless, leftOut, stuck } = await servers.health();
    leaderlessPolls = isLeaderless ? leaderlessPolls + 1 : 0;
    if (leaderlessPolls === natsLeaderlessPolls) {
      for (const name of servers.names) processes.restart(name);
      leaderlessPolls = 0;
    }
    const unwell = [...(leftOut === undefined ? [] : [leftOut]), ...(stuck.length > 0 && (await servers.hasRoom()) ? stuck : [])];
    for (const name of unwell) if (suspects.includes(name)) processes.restart(name);
    suspects = unwell.filter((name) => !suspects.includes(name));
  }
}
