import { fileURLToPath } from 'node:url';
import type { HostRole, Shape } from './network.ts';

export type FaultKind = 'silent cut' | 'one-way cut' | 'link down' | 'loss of 20 %' | 'kill -9' | 'machine vanishes' | 'node joins';

export interface PlannedFault {
  readonly kind: FaultKind;
  /** The seed selects a host with this role. `cluster` means all clients behind one switch. */
  readonly role: HostRole | 'cluster';
  /** After this time, the link is restored or the killed process is restarted. */
  readonly seconds: number;
}

export interface LabScenario {
  readonly says: string;
  /** The name or file of a `starling load` scenario. */
  readonly load: string;
  /** Injected in sequence. */
  readonly faults: readonly PlannedFault[];
  /** Link settings, assigned round-robin to the groups of clients. */
  readonly lines?: readonly Partial<Shape>[];
}

const cut = (role: PlannedFault['role']): PlannedFault => ({ kind: 'silent cut', role, seconds: 10 });
const vanishedNats: PlannedFault = { kind: 'machine vanishes', role: 'nats', seconds: 10 };
const mixWith = (says: string, ...faults: PlannedFault[]): LabScenario => ({ says, load: 'mix', faults });

export const labScenarios: Readonly<Record<string, LabScenario>> = {
  'signup-follow-feed': {
    says: 'users sign up, post, follow their group and read their timelines',
    load: 'signup-follow-feed',
    faults: [],
  },
  mix: mixWith('a typical mix of reads and writes'),
  posts: {
    says: 'users without followers only post, so every request reaches an actor node',
    load: fileURLToPath(new URL('posts-load.ts', import.meta.url)),
    faults: [],
  },
  celebrity: { says: 'all users follow one user and receive new posts by subscription', load: 'celebrity', faults: [] },
  reconnect: { says: 'subscribers repeatedly lose their connections and resume', load: 'reconnect', faults: [] },
  lines: {
    says: 'celebrity over nine kinds of links: 0, 10 or 100 ms delay with 0, 1 or 5% loss',
    load: 'celebrity',
    faults: [],
    lines: [0, 10, 100].flatMap((delay) => [0, 1, 5].map((loss) => ({ delay_ms: delay, loss }))),
  },
  'cut-actors': mixWith('all packets to and from an actor node are dropped for 10 s', cut('actors')),
  'cut-gateway': mixWith('a gateway is cut off for 10 s', cut('gateway')),
  'cut-clients': mixWith('a group of clients is cut off for 10 s', cut('cluster')),
  partitions: mixWith(
    'an actor node, a gateway and a group of clients are cut off, then a NATS host fails',
    cut('actors'),
    cut('gateway'),
    cut('cluster'),
    vanishedNats,
  ),
  'one-way': mixWith('an actor node can receive but not send for 10 s', { kind: 'one-way cut', role: 'actors', seconds: 10 }),
  'link-down': mixWith('the link of an actor node is down for 10 s', { kind: 'link down', role: 'actors', seconds: 10 }),
  lossy: mixWith('the database link loses 20% of its packets for 10 s', { kind: 'loss of 20 %', role: 'db', seconds: 10 }),
  'kill-actors': mixWith('an actor node is killed, and restarted after 10 s', { kind: 'kill -9', role: 'actors', seconds: 10 }),
  'nats-vanishes': mixWith('a NATS server is killed and its host is unreachable for 10 s', vanishedNats),
  'node-joins': mixWith('another actor node joins the cluster', { kind: 'node joins', role: 'actors', seconds: 0 }),
};
