import { signal } from '@preact/signals';
import { ApiError, execute } from '../base/api.ts';
import { subscribe } from '../base/live.ts';
import type { ThroughputSubscription, SystemStateQuery, RunsQuery, PictureStatusQuery } from './operations.generated.ts';
import { throughputSubscription, systemStateQuery, runsQuery, pictureStatusQuery } from './operations.generated.ts';

// What the page knows. Figures of each second are pushed, and the state of the system is asked for once a second.

export type Sample = ThroughputSubscription['throughput'];
export type Rate = Sample['byType'][number];
export type State = SystemStateQuery['machineRoom'];
export type Node = State['nodes'][number];
export type Trace = State['posts'][number];
export type PictureStatus = PictureStatusQuery['machineRoom']['pictures'];
export type Run = RunsQuery['statistics']['runs']['edges'][number]['node'];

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

export function start(): void {
  subscribe({
    query: throughputSubscription,
    onNext({ throughput: sample }) {
      const { number, latest } = samples.peek();
      samples.value = { number: number + 1, latest: [...latest, sample].slice(-secondsShown - 2) };
    },
  });
  void repeat(1_000, async () => {
    state.value = (await execute(systemStateQuery)).machineRoom;
  });
  // Apart from the state, which must not wait for a store that is silent.
  void repeat(3_000, async () => {
    pictures.value = (await execute(pictureStatusQuery)).machineRoom.pictures;
  });
  void repeat(5_000, async () => {
    const { statistics } = await execute(runsQuery);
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
