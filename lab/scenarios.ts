import type { HostRole, Shape } from './network.ts';

export type FaultKind = 'silent cut' | 'one-way cut' | 'link down' | 'loss of 20 %' | 'kill -9' | 'machine vanishes' | 'node joins';

export interface PlannedFault {
  readonly kind: FaultKind;
  /** Some host of that role, by the seed. `cluster`: all clients behind one switch. */
  readonly role: HostRole | 'cluster';
  /** How long it lasts. Then the link heals, and a program that was killed is started again. */
  readonly seconds: number;
}

export interface LabScenario {
  readonly says: string;
  /** A scenario of `starling load`, or a file with one. */
  readonly load: string;
  /** They come one after the other. */
  readonly faults: readonly PlannedFault[];
  /** The clusters of clients take them in turns. */
  readonly lines?: readonly Partial<Shape>[];
}

const cut = (role: PlannedFault['role']): PlannedFault => ({ kind: 'silent cut', role, seconds: 10 });
const vanishedNats: PlannedFault = { kind: 'machine vanishes', role: 'nats', seconds: 10 };
const mixWith = (says: string, ...faults: PlannedFault[]): LabScenario => ({ says, load: 'mix', faults });

export const labScenarios: Readonly<Record<string, LabScenario>> = {
  'signup-follow-feed': { says: 'everybody signs up, posts, follows its group, reads its feed', load: 'signup-follow-feed', faults: [] },
  mix: mixWith('what people of such a site do'),
  celebrity: { says: 'one is followed by all, and all are subscribed', load: 'celebrity', faults: [] },
  reconnect: { says: 'subscribers whose connections break all the time', load: 'reconnect', faults: [] },
  lines: {
    says: 'celebrity over nine kinds of lines at once: 0, 10 and 100 ms, 0, 1 and 5 % lost',
    load: 'celebrity',
    faults: [],
    lines: [0, 10, 100].flatMap((delay) => [0, 1, 5].map((loss) => ({ delay_ms: delay, loss }))),
  },
  'cut-actors': mixWith('an actor node is cut off for 10 s, and nobody is told', cut('actors')),
  'cut-gateway': mixWith('a gateway is cut off for 10 s', cut('gateway')),
  'cut-clients': mixWith('a cluster of clients is cut off for 10 s', cut('cluster')),
  partitions: mixWith(
    'an actor node, a gateway and a cluster of clients are cut off, then a NATS machine vanishes',
    cut('actors'),
    cut('gateway'),
    cut('cluster'),
    vanishedNats,
  ),
  'one-way': mixWith('an actor node hears the others, and is not heard', { kind: 'one-way cut', role: 'actors', seconds: 10 }),
  'link-down': mixWith('the link of an actor node is down for 10 s', { kind: 'link down', role: 'actors', seconds: 10 }),
  lossy: mixWith('the database loses every fifth packet for 10 s', { kind: 'loss of 20 %', role: 'db', seconds: 10 }),
  'kill-actors': mixWith('an actor node is killed, and started again after 10 s', { kind: 'kill -9', role: 'actors', seconds: 10 }),
  'nats-vanishes': mixWith('the machine of a NATS server vanishes for 10 s', vanishedNats),
  'node-joins': mixWith('one more actor node joins', { kind: 'node joins', role: 'actors', seconds: 0 }),
};
