import { inspectNode } from '../../node/findings/inspect-node.ts';
import type { Node } from '../../node/node.ts';
import type { OperationContext } from '../runtime/context.ts';
import type { Operation } from '../runtime/operation.ts';
import { toSiteReport, type SiteReport } from './site-report.ts';

/** The sampling interval for the command rate. */
const statusSampleMs = 250;

/** This node is the first of `nodes`. */
export interface StatusReport extends SiteReport {
  readonly node: {
    readonly id: string;
    readonly pid: number;
    readonly roles: readonly string[];
    readonly startedAt: string;
    readonly uptimeSeconds: number;
  };
  readonly gateway: { readonly url: string; readonly subscribers: number } | null;
  readonly transport: { readonly name: string; readonly connected: boolean };
  readonly actors: { readonly active: number; readonly waiting: number; readonly commandsPerSecond: number };
}

export const statusOperation: Operation<StatusReport> = { name: 'status', run: (node, _, context) => readNodeStatus(node, context) };

async function readNodeStatus(node: Node, context: OperationContext): Promise<StatusReport> {
  const { clock, metrics, log } = node;
  const [before, startMs] = [await sum(metrics.commands), clock.monotonicMs()];
  await clock.sleep(statusSampleMs, context.signal);
  const commandsPerSecond = ((await sum(metrics.commands)) - before) / ((clock.monotonicMs() - startMs) / 1000);
  return {
    ...(await toSiteReport(await inspectNode(node), { database: node.readSide?.database, log, clock })),
    node: {
      id: node.id,
      pid: process.pid,
      roles: node.roles,
      startedAt: new Date(node.startedAt).toISOString(),
      uptimeSeconds: (clock.now() - node.startedAt) / 1000,
    },
    gateway: node.url === undefined ? null : { url: node.url, subscribers: await sum(await metrics.aggregated('starling_subscribers')) },
    transport: { name: node.transport.name, connected: node.transport.connected() },
    actors: { active: node.actors?.activeActors ?? 0, waiting: await sum(metrics.mailboxDepth), commandsPerSecond },
  };
}

async function sum(metric: { get(): Promise<{ values: readonly { value: number }[] }> }): Promise<number> {
  return (await metric.get()).values.reduce((total, { value }) => total + value, 0);
}
