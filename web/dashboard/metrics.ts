import { signal } from '@preact/signals';
import { ApiError, ask } from '../base/api.ts';
import { subscribe } from '../base/live.ts';

// What the page knows. Figures of each second are pushed, and the state of the system is asked for once a second.

export interface Rate {
  readonly type: string;
  readonly perSecond: number;
}

export interface Sample {
  readonly commandsPerSecond: number;
  readonly eventsPerSecond: number;
  readonly projectedPerSecond: number;
  readonly pushedPerSecond: number;
  readonly byType: readonly Rate[];
}

export interface Node {
  readonly id: string;
  readonly name: string;
  readonly pid: number | null;
  readonly roles: readonly string[];
  readonly phase: string;
  readonly shards: readonly number[];
  readonly activeActors: number;
  readonly commandsPerSecond: number;
}

export interface Trace {
  readonly createdAt: string;
  readonly committedAt: string;
  readonly projectedAt: string;
  readonly pushedAt: string;
  readonly post: { readonly id: string; readonly text: string; readonly author: { readonly name: string } } | null;
}

export interface State {
  readonly nodes: readonly Node[];
  readonly rates: readonly (Rate & { readonly kind: string })[];
  readonly stages: readonly { readonly stage: string; readonly medianMs: number | null; readonly slowMs: number | null }[];
  readonly projections: readonly { name: string; lagEvents: number; rebuilding: boolean; stoppedBy: string | null }[] | null;
  readonly replay: { readonly done: number; readonly total: number } | null;
  readonly happenings: readonly { readonly at: string; readonly text: string }[];
  readonly posts: readonly Trace[];
}

export interface PictureStatus {
  readonly stored: { readonly count: number; readonly bytes: number } | null;
  readonly store: string | null;
  readonly away: string | null;
}

export interface Run {
  readonly id: string;
  readonly label: string | null;
  readonly startedAt: string;
  readonly endedAt: string | null;
  readonly amount: number;
  readonly speed: number;
}

/** Seconds that the charts show. */
export const secondsShown = 60;

/** The newest last. `number` counts all samples, so that charts know that they move. */
export const samples = signal<{ readonly number: number; readonly latest: readonly Sample[] }>({ number: 0, latest: [] });
export const state = signal<State | null>(null);
export const runs = signal<readonly Run[]>([]);
export const pictures = signal<PictureStatus | null>(null);
export const refusal = signal<string | null>(null);
/** Nobody answers just now. */
export const isLost = signal(false);

const stateQuery = `{ machineRoom {
  nodes { id name pid roles phase shards activeActors commandsPerSecond }
  rates { kind type perSecond } stages { stage medianMs slowMs }
  projections { name lagEvents rebuilding stoppedBy } replay { done total }
  happenings { at text } posts { createdAt committedAt projectedAt pushedAt post { id text author { name } } }
} }`;
const picturesQuery = '{ machineRoom { pictures { stored { count bytes } store away } } }';
const runsQuery = '{ statistics { runs(first: 6) { edges { node { id label startedAt endedAt amount speed } } } } }';
const throughput = `subscription { throughput(everyMs: 1000) {
  commandsPerSecond eventsPerSecond projectedPerSecond pushedPerSecond byType { type perSecond }
} }`;

export function start(): void {
  subscribe<{ throughput: Sample }>({
    query: throughput,
    onNext({ throughput: sample }) {
      const { number, latest } = samples.peek();
      samples.value = { number: number + 1, latest: [...latest, sample].slice(-secondsShown - 2) };
    },
  });
  void repeat(1_000, async () => {
    state.value = (await ask<{ machineRoom: State }>(stateQuery)).machineRoom;
  });
  // Apart from the state, which must not wait for a store that is silent.
  void repeat(3_000, async () => {
    pictures.value = (await ask<{ machineRoom: { pictures: PictureStatus } }>(picturesQuery)).machineRoom.pictures;
  });
  void repeat(5_000, async () => {
    const { statistics } = await ask<{ statistics: { runs: { edges: { node: Run }[] } } }>(runsQuery);
    runs.value = statistics.runs.edges.map(({ node }) => node);
  });
}

/** Until it is refused. */
async function repeat(everyMs: number, look: () => Promise<void>): Promise<void> {
  while (refusal.peek() === null) {
    try {
      await look();
      isLost.value = false;
    } catch (error) {
      if (error instanceof ApiError && error.code === 'FORBIDDEN') refusal.value = error.message;
      isLost.value = true;
    }
    await new Promise((resolve) => setTimeout(resolve, everyMs));
  }
}
