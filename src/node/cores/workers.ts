import { settlesWithin } from '../../platform/clock.ts';
import type { Clock } from '../../platform/clock.ts';
import type { Config } from '../../config/config.ts';
import type { EventLog } from '../../events/event-log.ts';
import type { EventTypes } from '../../events/event-types.ts';
import { limits } from '../../config/limits.ts';
import type { Metrics, MetricValues } from '../../platform/metrics.ts';
import type { DatabaseTarget } from '../../config/addresses/database.ts';
import { readProjectionStatus } from '../../projections/runner/statuses.ts';
import type { Transport } from '../../transport/transport.ts';
import type { ReadSide } from '../read-side.ts';
import type { ShutdownStack } from '../shutdown-stack.ts';
import { tellAwaited } from './awaited.ts';
import { forkWorker } from './fork.ts';
import type { Forked } from './fork.ts';
import type { Plan } from './plan.ts';
import { serveLog } from './remote-log.ts';
import { serveSiblings } from './remote-siblings.ts';
import { serveTransport } from './remote-transport.ts';
import type { NodeService } from './worker.ts';

// ONE NODE ON MANY CORES. The main process keeps the log, the actors and the jobs. Workers run the read models and the gateways (`worker.ts`), and
// reach the log and the transport through a channel. The main process accepts the connections of clients, and deals them out in turn.
//
// From outside it is one node: one id, one port, one page of metrics. It also fails as one. When a worker dies, the node stops in order, and whoever
// supervises it starts it again. When the main process dies, the workers end at once: they keep nothing.

interface Ports {
  readonly nodeId: string;
  readonly space: string;
  readonly eventTypes: EventTypes;
  readonly log: EventLog;
  /** Without measuring: workers measure their own requests. */
  readonly bareTransport: Transport;
  readonly metrics: Metrics;
}

/** How long metrics and statuses wait for a worker. */
const patienceMs = 2_000;

/** What a worker may take to stop, so that time is left for the log and PostgreSQL. */
const stopMs = limits.drainMs + 4_000;

export type Workers = ReturnType<typeof forkWorkers>;

/** The processes load their modules while the rest starts, and then wait to be started. */
export function forkWorkers(program: URL, plan: Plan, config: Config, clock: Clock, stack: ShutdownStack) {
  const ofReadModels = forkWorker(program, 'projections', clock);
  const gateways = Array.from({ length: plan.gateways }, () => forkWorker(program, 'gateway', clock));
  const all = [ofReadModels, ...gateways];
  stack.push('worker processes', () => Promise.all(all.map((each) => each.end())));

  async function start(forked: Forked, target: DatabaseTarget, connections: number, ports: Ports) {
    const { channel, worker } = forked;
    const { nodeId, space } = ports;
    serveLog(channel, ports.log, ports.eventTypes);
    serveTransport(channel, ports.bareTransport);
    // A worker that is late counts with what it said last: a sum that falls would look like a restart.
    let values: MetricValues = [];
    const refresh = async () => (values = await worker.metrics());
    ports.metrics.include(() => settlesWithin(patienceMs, refresh(), clock).then(() => values));
    return worker.start({ config, target, connections, nodeId, space, number: all.indexOf(forked), gateways: plan.gateways });
  }

  async function stop({ worker, end }: Forked, withinMs: number): Promise<void> {
    if (!(await settlesWithin(withinMs, worker.stop(), clock))) await end();
  }

  return {
    plan,
    /** Resolves when the first of them has ended, unless the node stops anyway. */
    failed: new Promise<Error>((resolve) => {
      let isStopping = false;
      stack.push('watch of the worker processes', () => void (isStopping = true));
      for (const { ended } of all) void ended.then((error) => isStopping || resolve(error));
    }),

    /** Returns the read side with the projections that run in the worker. */
    async startReadModels(target: DatabaseTarget, readSide: ReadSide, ports: Ports): Promise<ReadSide> {
      await ofReadModels.loaded;
      stack.push('read models', () => stop(ofReadModels, stopMs));
      await start(ofReadModels, target, plan.connections.projections, ports);
      const running = readSide.projections.map((projection) => ({
        name: projection.name,
        async status() {
          const asking = ofReadModels.worker.status(projection.name).catch(() => undefined);
          const told = (await settlesWithin(patienceMs, asking, clock)) ? await asking : undefined;
          return told ?? readProjectionStatus(readSide.database, ports.log, projection);
        },
      }));
      return { ...readSide, running, caughtUp: tellAwaited(readSide.caughtUp, { transport: ports.bareTransport, clock }) };
    },

    /** Resolves when all of them listen. */
    async startGateways(target: DatabaseTarget, node: NodeService, ports: Ports): Promise<{ readonly url: string } | undefined> {
      await Promise.all(gateways.map(({ loaded }) => loaded));
      stack.push('gateways', () => Promise.all(gateways.map((each) => stop(each, config.stopDelayMs + stopMs))));
      const channels = gateways.map(({ channel }) => channel);
      for (const channel of channels) {
        channel.serve('node', node);
        serveSiblings(channel, channels, clock);
      }
      const [first] = await Promise.all(gateways.map((each) => start(each, target, plan.connections.gateway, ports)));
      return first;
    },
  };
}
