import type { Clock } from '../platform/clock.ts';
import { isRecord } from '../platform/json.ts';
import type { Metrics } from '../platform/metrics.ts';
import { metersSubject } from '../transport/subjects.ts';
import type { Message, Stop, Transport } from '../transport/transport.ts';

// Each node publishes a summary of its metrics for the operations dashboard on every gateway. The values are cumulative, so lost or
// duplicate reports are harmless.

/** The stages that a command passes through, in order. */
export const stages = ['gateway', 'transport', 'actor', 'log', 'projection', 'push'] as const;
export type Stage = (typeof stages)[number];

/** A cumulative latency histogram. `within[n]` is the number of observations of at most `bounds[n]` seconds. */
export interface StageSums {
  readonly count: number;
  readonly seconds: number;
  readonly bounds: readonly number[];
  readonly within: readonly number[];
}

export const activityKinds = ['commands', 'projected', 'pushes'] as const;
export type ActivityKind = (typeof activityKinds)[number];

export interface Activity {
  readonly nodeId: string;
  /** Keyed by command type, projection name and subscription field, respectively. */
  readonly counts: { readonly [kind in ActivityKind]: Readonly<Record<string, number>> };
  readonly times: { readonly [stage in Stage]: StageSums };
  /** The total duration of client requests across all APIs, excluding `backgroundRoutes`. */
  readonly servedSeconds: number;
  /** The progress of a replay in this process, in events, or null if none is running. */
  readonly replay: { readonly done: number; readonly total: number } | null;
}

/** These do not count as user traffic. A waiting request to the event feed would otherwise throttle background jobs. */
const backgroundRoutes: ReadonlySet<unknown> = new Set(['/healthz', '/readyz', '/metrics', '/events', '/events/notifications']);

const reportIntervalMs = 1_000;
const type = 'ActivityReport';
const format = 1;

interface Sums {
  readonly labels: Readonly<Partial<Record<string, string | number>>>;
  readonly value: number;
  readonly metricName?: string;
}
interface Measured {
  get(): Promise<{ readonly values: readonly Sums[] }>;
}

export async function readActivity(metrics: Metrics, nodeId: string): Promise<Activity> {
  const { commands, projectedEvents, pushes, replayEvents } = metrics;
  const [commandCounts, projectedCounts, pushCounts] = await Promise.all([
    countsBy('command', commands),
    countsBy('projection', projectedEvents),
    countsBy('field', pushes),
  ]);
  const [gateway, transport, actor, log, projection, push] = await Promise.all([
    readHistogram(metrics.httpSeconds, ({ route }) => route === '/graphql'),
    readHistogram(metrics.transportSeconds),
    readHistogram(metrics.actorSeconds),
    readHistogram(metrics.appendSeconds),
    readHistogram(metrics.projectionSeconds, (labels) => !['statistics', 'search', 'extension'].includes(String(labels['projection']))),
    readHistogram(metrics.pushSeconds),
  ]);
  // Exclude the throughput subscription, so that watching an idle site does not make it look busy.
  delete pushCounts['throughput'];
  const { done = 0, total = 0 } = await countsBy('are', replayEvents);
  return {
    nodeId,
    counts: { commands: commandCounts, projected: projectedCounts, pushes: pushCounts },
    times: { gateway, transport, actor, log, projection, push },
    servedSeconds: (await readHistogram(metrics.httpSeconds, ({ route }) => !backgroundRoutes.has(route))).seconds,
    replay: total === 0 ? null : { done, total },
  };
}

async function countsBy(label: string, metric: Measured): Promise<Record<string, number>> {
  const counts: Record<string, number> = {};
  for (const { labels, value } of (await metric.get()).values) {
    const name = String(labels[label]);
    if (value > 0) counts[name] = (counts[name] ?? 0) + value;
  }
  return counts;
}

async function readHistogram(histogram: Measured, counts: (labels: Sums['labels']) => boolean = () => true): Promise<StageSums> {
  const within = new Map<number, number>();
  let [count, seconds] = [0, 0];
  for (const { labels, value, metricName = '' } of (await histogram.get()).values) {
    if (!counts(labels)) continue;
    if (metricName.endsWith('_count')) count += value;
    else if (metricName.endsWith('_sum')) seconds += value;
    else if (labels['le'] !== '+Inf') within.set(Number(labels['le']), (within.get(Number(labels['le'])) ?? 0) + value);
  }
  return { count, seconds, bounds: [...within.keys()], within: [...within.values()] };
}

/** Publishes this node's activity to the gateways whenever it has changed. */
export function startActivityReports(options: {
  readonly transport: Transport;
  readonly space: string;
  readonly nodeId: string;
  readonly clock: Clock;
  readonly metrics: Metrics;
}): { readonly stop: Stop } {
  const { transport, space, nodeId, clock, metrics } = options;
  const stopping = new AbortController();
  const run = async () => {
    let lastPublished = '';
    while (!stopping.signal.aborted) {
      await clock.sleep(reportIntervalMs, stopping.signal);
      const body = await readActivity(metrics, nodeId);
      const serialized = JSON.stringify(body);
      if (serialized !== lastPublished) transport.publish(metersSubject(space), { type, format, body });
      lastPublished = serialized;
    }
  };
  const running = run();
  return {
    async stop() {
      stopping.abort();
      await running;
    },
  };
}

/** Receives the reports of all nodes, this one included. */
export function subscribeActivity(
  { transport, space }: { readonly transport: Transport; readonly space: string },
  onReport: (activity: Activity) => void,
): Promise<Stop> {
  return transport.subscribe(metersSubject(space), (message) => {
    if (isReport(message)) onReport(message.body);
  });
}

function isReport(message: Message): message is Message & { readonly body: Activity } {
  const { body } = message;
  if (message.type !== type || message.format !== format || !isRecord(body)) return false;
  const { counts, times } = body;
  return (
    isRecord(counts) &&
    isRecord(times) &&
    activityKinds.every((kind) => isRecord(counts[kind])) &&
    stages.every((stage) => isRecord(times[stage]))
  );
}
