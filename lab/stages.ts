import type { LabNetwork } from './network.ts';
import type { LabServers } from './servers.ts';

/** The latency histogram of each stage, from a request to a subscription event. See docs/reference/metrics.md. */
const stages = {
  gateway: 'starling_http_request_seconds',
  transport: 'starling_transport_request_seconds',
  actor: 'starling_actor_request_seconds',
  log: 'starling_append_seconds',
  projection: 'starling_projection_delay_seconds',
  push: 'starling_push_delay_seconds',
} as const;
export type Stage = keyof typeof stages;

export const stageDescriptions: Readonly<Record<Stage, string>> = {
  gateway: 'all gateway requests, including reads',
  transport: 'the round trip of a write to the actor node',
  actor: 'part of transport',
  log: 'part of actor',
  projection: 'from the event until it is in the read model',
  push: 'from the event until it is sent to subscribers',
};

export interface StageTimes {
  readonly count: number;
  readonly seconds: number;
}

/** Sums the metrics of all nodes that respond. */
export async function readStages(network: LabNetwork, { nodes }: LabServers): Promise<Record<Stage, StageTimes>> {
  const pages = await Promise.all(
    nodes.map(async ({ process: { host, outcome }, metricsUrl }) => {
      if (outcome !== undefined) return '';
      const metricNames = Object.values(stages).join('|');
      const command = `curl -s -m 5 ${metricsUrl} | grep -E '^(${metricNames})_(sum|count)'`;
      const scrape = network.start(host, 'metrics', ['sh', '-c', command]);
      await scrape.ended;
      return scrape.output;
    }),
  );
  const lines = pages.join('\n').split('\n');
  const total = (name: string) =>
    lines.filter((line) => line.startsWith(name)).reduce((sum, line) => sum + (Number(line.slice(line.lastIndexOf(' '))) || 0), 0);
  return Object.fromEntries(
    Object.entries(stages).map(([stage, name]) => [stage, { count: total(`${name}_count`), seconds: total(`${name}_sum`) }]),
  ) as Record<Stage, StageTimes>;
}

/** The mean latency of each stage between two scrapes, in milliseconds. */
export function meanOfStages(before: Record<Stage, StageTimes>, after: Record<Stage, StageTimes>): Partial<Record<Stage, number>> {
  return Object.fromEntries(
    (Object.keys(stages) as Stage[]).flatMap((stage) => {
      const count = after[stage].count - before[stage].count;
      const seconds = after[stage].seconds - before[stage].seconds;
      return count > 0 ? [[stage, Math.round((100_000 * seconds) / count) / 100]] : [];
    }),
  );
}
