import type { Clock } from '../platform/clock.ts';
import { isRecord } from '../platform/json.ts';
import type { Metrics } from '../platform/metrics.ts';
import { metersSubject } from '../transport/subjects.ts';
import type { Message, Stop, Transport } from '../transport/transport.ts';

// What each node has done since its start, out of its metrics, for the machine room of every gateway. Sums can be lost or come twice without harm.

/** What a command passes, in this order. */
export const stages = ['gateway', 'transport', 'actor', 'log', 'projection', 'push'] as const;
export type Stage = (typeof stages)[number];

/** How long a stage took: how often, together how many seconds, and how often at most `bounds[n]` seconds. */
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
  /** By type: of the command, the read model, or the subscription. */
  readonly counts: { readonly [kind in ActivityKind]: Readonly<Record<string, number>> };
  readonly times: { readonly [stage in Stage]: StageSums };
  /** How long all requests of people took together, by any API. Older nodes do not tell it. */
  readonly servedSeconds?: number;
  /** Events that the replay in this process has read, and how many there are; null while none runs. */
  readonly replay: { readonly done: number; readonly total: number } | null;
}

/** What machines ask all day. */
const probes: ReadonlySet<unknown> = new Set(['/healthz', '/readyz', '/metrics']);

const reportEveryMs = 1_000;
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
  const [ofCommands, ofProjections, ofPushes] = await Promise.all([
    countsBy('command', commands),
    countsBy('projection', projectedEvents),
    countsBy('field', pushes),
  ]);
  const [gateway, transport, actor, log, projection, push] = await Promise.all([
    sumsOf(metrics.httpSeconds, ({ route }) => route === '/graphql'),
    sumsOf(metrics.transportSeconds),
    sumsOf(metrics.actorSeconds),
    sumsOf(metrics.appendSeconds),
    sumsOf(metrics.projectionSeconds, (labels) => labels['projection'] !== 'statistics'),
    sumsOf(metrics.pushSeconds),
  ]);
  // A sample of the throughput is no entry: an idle system must not seem to work because somebody watches it.
  delete ofPushes['throughput'];
  const { done = 0, total = 0 } = await countsBy('are', replayEvents);
  return {
    nodeId,
    counts: { commands: ofCommands, projected: ofProjections, pushes: ofPushes },
    times: { gateway, transport, actor, log, projection, push },
    servedSeconds: (await sumsOf(metrics.httpSeconds, ({ route }) => !probes.has(route))).seconds,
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

async function sumsOf(histogram: Measured, counts: (labels: Sums['labels']) => boolean = () => true): Promise<StageSums> {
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

/** Tells the gateways what this node has done, while that changes. */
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
    let told = '';
    while (!stopping.signal.aborted) {
      await clock.sleep(reportEveryMs, stopping.signal);
      const body = await readActivity(metrics, nodeId);
      const tells = JSON.stringify(body);
      if (tells !== told) transport.publish(metersSubject(space), { type, format, body });
      told = tells;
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
