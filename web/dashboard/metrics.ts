import { computed, signal } from '@preact/signals';
import { execute, type ApiError } from '../base/api.ts';
import { subscribe } from '../base/live.ts';
import { rootUrl } from '../base/urls.ts';
import {
  throughputSubscription,
  systemStateQuery,
  runsQuery,
  pictureStatusQuery,
  healthQuery,
  type HealthQuery,
  type ThroughputSubscription,
  type SystemStateQuery,
  type RunsQuery,
  type PictureStatusQuery,
} from './operations.generated.ts';

// The dashboard's data. The rates of event types arrive through a subscription, and everything else is polled.

type Sample = ThroughputSubscription['throughput'];
export type Rate = Sample['byType'][number];
export type State = SystemStateQuery['machineRoom'];
export type Node = State['nodes'][number];
export type Trace = State['posts'][number];
export type PictureStatus = PictureStatusQuery['machineRoom']['pictures'];
export type Finding = HealthQuery['machineRoom']['findings'][number];
export type BackupStatus = NonNullable<HealthQuery['machineRoom']['backups']>;
export type Run = RunsQuery['statistics']['runs']['edges'][number]['node'];

/** Rates are averages over this many seconds, like those of the server. A single second is mostly empty on a small site. */
export const secondsAveraged = 10;

const samples = signal<readonly Sample[]>([]);

/** The rate of each event type, highest first. */
export const eventRates = computed((): Rate[] => {
  const rates = new Map<string, number>();
  for (const { type, perSecond } of samples.value.flatMap(({ byType }) => byType))
    rates.set(type, (rates.get(type) ?? 0) + perSecond / samples.value.length);
  return [...rates].map(([type, perSecond]) => ({ type, perSecond })).toSorted((a, b) => b.perSecond - a.perSecond);
});
export const state = signal<State | null>(null);
export const runs = signal<readonly Run[]>([]);
export const pictures = signal<PictureStatus | null>(null);
export const findings = signal<readonly Finding[]>([]);
export const backups = signal<BackupStatus | null>(null);
export const accessError = signal<string | null>(null);
/** Whether the last poll got no response. */
export const isDisconnected = signal(false);

export function start(): void {
  subscribe({
    query: throughputSubscription,
    onNext({ throughput: sample }) {
      samples.value = [...samples.peek(), sample].slice(-secondsAveraged);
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
    const { machineRoom } = await execute(healthQuery).catch(async (error: unknown) => {
      findings.value = await readPublicProblems();
      throw error;
    });
    findings.value = machineRoom.findings;
    backups.value = machineRoom.backups;
  });
  void poll(5_000, async () => {
    const { statistics } = await execute(runsQuery);
    runs.value = statistics.runs.edges.map(({ node }) => node);
  });
}

/** Without its database, a gateway cannot check who is an operator. Anyone may ask why it is not ready. */
async function readPublicProblems(): Promise<Finding[]> {
  const readiness = await fetch(new URL('readyz', rootUrl))
    .then((response) => response.json() as Promise<{ readonly problems?: readonly string[] }>)
    .catch(() => undefined);
  return (readiness?.problems ?? []).map((text) => ({ level: 'PROBLEM', text }));
}

/** Polls until the server denies access. */
async function poll(intervalMs: number, load: () => Promise<void>): Promise<void> {
  while (accessError.peek() === null) {
    try {
      await load();
      isDisconnected.value = false;
    } catch (error) {
      const { code, message } = error as ApiError;
      if (code === 'FORBIDDEN' || code === 'UNAUTHENTICATED') accessError.value = message;
      isDisconnected.value = code === 'OFFLINE';
    }
    await new Promise((resolve) => setTimeout(resolve, intervalMs));
  }
}
