import { settlesWithin, type Clock } from '../../platform/clock.ts';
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
import { forkWorker, type Forked } from './fork.ts';
import type { Plan } from './plan.ts';
import { serveLog } from './remote-log.ts';
import { serveSiblings } from './remote-siblings.ts';
import { serveTransport } from './remote-transport.ts';
import type { NodeService } from './worker.ts';

// Runs one node on several cores. The main process runs the log, the actors and the jobs. Workers (see `worker.ts`) run the projections and
// the gateways, and access the log and the transport over an RPC pipe. The main process accepts client connections and distributes them
// round-robin.
//
// From the outside, this is a single node with one id, one port and one metrics endpoint. It also fails as a unit. If a worker dies, the
// node shuts down gracefully, so that its supervisor can restart it. If the main process dies, the workers exit immediately, since they
// have no durable state.

interface Ports {
  readonly config: Config;
  readonly nodeId: string;
  readonly space: string;
  readonly eventTypes: EventTypes;
  readonly log: EventLog;
  /** The transport without instrumentation, because workers measure their own requests. */
  readonly bareTransport: Transport;
  readonly metrics: Metrics;
}

/** How long metrics and statuses wait for a worker. */
const workerTimeoutMs = 2_000;

/** The shutdown timeout for a worker, which leaves time to close the log and PostgreSQL. */
const stopMs = limits.drainMs + 4_000;

export type Workers = ReturnType<typeof forkWorkers>;

/** Forks the workers early, so that they load their modules while the rest of the node starts. They then wait for a `start` call. */
export function forkWorkers(program: URL, plan: Plan, clock: Clock, stack: ShutdownStack) {
  const projectionWorker = forkWorker(program, 'projections', clock);
  const gateways = Array.from({ length: plan.gateways }, () => forkWorker(program, 'gateway', clock));
  const all = [projectionWorker, ...gateways];
  stack.push('worker processes', () => Promise.all(all.map((each) => each.end())));

  async function start(forked: Forked, target: DatabaseTarget, connections: number, ports: Ports) {
    const { pipe, worker } = forked;
    const { config, nodeId, space } = ports;
    serveLog(pipe, ports.log, ports.eventTypes);
    serveTransport(pipe, ports.bareTransport);
    // If a worker is slow, reuse its previous values. A counter that decreased would look like a restart.
    let values: MetricValues = [];
    const refresh = async () => (values = await worker.metrics());
    ports.metrics.include(() => settlesWithin(workerTimeoutMs, refresh(), clock).then(() => values));
    return worker.start({ config, target, connections, nodeId, space, number: all.indexOf(forked), gateways: plan.gateways });
  }

  async function stop({ worker, end }: Forked, withinMs: number): Promise<void> {
    if (!(await settlesWithin(withinMs, worker.stop(), clock))) await end();
  }

  return {
    plan,
    /** Resolves when any worker exits, unless the node is shutting down. */
    failed: new Promise<Error>((resolve) => {
      let isStopping = false;
      stack.push('watch of the worker processes', () => void (isStopping = true));
      for (const { ended } of all) void ended.then((error) => isStopping || resolve(error));
    }),

    /** Returns the read side with the projections that run in the worker. */
    async startReadModels(target: DatabaseTarget, readSide: ReadSide, ports: Ports): Promise<ReadSide> {
      await projectionWorker.loaded;
      stack.push('read models', () => stop(projectionWorker, stopMs));
      await start(projectionWorker, target, plan.connections.projections, ports);
      const running = readSide.projections.map((projection) => ({
        name: projection.name,
        async status() {
          const request = projectionWorker.worker.status(projection.name).catch(() => undefined);
          const reported = (await settlesWithin(workerTimeoutMs, request, clock)) ? await request : undefined;
          return reported ?? readProjectionStatus(readSide.database, ports.log, projection);
        },
      }));
      return { ...readSide, running };
    },

    /** Resolves when all gateways are listening. */
    async startGateways(target: DatabaseTarget, node: NodeService, ports: Ports): Promise<{ readonly url: string } | undefined> {
      await Promise.all(gateways.map(({ loaded }) => loaded));
      stack.push('gateways', () => Promise.all(gateways.map((each) => stop(each, ports.config.stopDelayMs + stopMs))));
      const pipes = gateways.map(({ pipe }) => pipe);
      for (const pipe of pipes) {
        pipe.serve('node', node);
        serveSiblings(pipe, pipes, clock);
      }
      const [first] = await Promise.all(gateways.map((each) => start(each, target, plan.connections.gateway, ports)));
      return first;
    },
  };
}
