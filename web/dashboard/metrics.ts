import { signal } from '@preact/signals';
import { ApiError, execute } from '../base/api.ts';
import { subscribe } from '../base/live.ts';
import {
  throughputSubscription,
  systemStateQuery,
  runsQuery,
  pictureStatusQuery,
  type ThroughputSubscription,
  type SystemStateQuery,
  type RunsQuery,
  type PictureStatusQuery,
} from './operations.generated.ts';

// The dashboard's data. Throughput arrives through a subscription, and everything else is polled.

export type Sample = ThroughputSubscription['throughput'];
export type Rate = Sample['byType'][number];
export type State = SystemStateQuery['machineRoom'];
export type Node = State['nodes'][number];
export type Trace = State['posts'][number];
export type PictureStatus = PictureStatusQuery['machineRoom']['pictures'];
export type Run = RunsQuery['statistics']['runs']['edges'][number]['node'];

/** Seconds that the charts show. */
export const secondsShown = 60;

/** Recent samples, newest last. `number` counts all samples, and restarts the charts' animation when it changes. */
export const samples = signal<{ readonly number: number; readonly latest: readonly Sample[] }>({ number: 0, latest: [] });
export const state = signal<State | null>(null);
export const runs = signal<readonly Run[]>([]);
export const pictures = signal<PictureStatus | null>(null);
export const accessError = signal<string | null>(null);
/** Whether the last poll failed. */
export const isDisconnected = signal(false);

export function start(): void {
  subscribe({
    query: throughputSubscription,
    onNext({ throughput: sample }) {
      const { number, latest } = samples.peek();
      samples.value = { number: number + 1, latest: [...latest, sample].slice(-secondsShown - 2) };
    },
  });
  void poll(1_000, async () => {
    state.value = (await execute(systemStateQuery)).machineRoom;
  });
  // Polled separately, so that an unresponsive media store does not delay the system state.
  void poll(3_000, async () => {
    pictures.value = (await execute(pictureStatusQuery)).machineRoom.pictures;
  });
  void poll(5_000, async () => {
    const { statistics } = await execute(runsQuery);
    runs.value = statistics.runs.edges.map(({ node }) => node);
  });
}

/** Polls until the server denies access. */
async function poll(intervalMs: number, load: () => Promise<void>): Promise<void> {
  while (accessError.peek() === null) {
    try {
      await load();
      isDisconnected.value = false;
    } catch (error) {
      if (error instanceof ApiError && error.code === 'FORBIDDEN') accessError.value = error.message;
      isDisconnected.value = true;
    }
    await new Promise((resolve) => setTimeout(resolve, intervalMs));
  }
}
