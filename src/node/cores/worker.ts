import { join } from 'node:path';
import { createCommandClient } from '../../actors/command-client.ts';
import { systemClock as clock } from '../../platform/clock.ts';
import type { Config } from '../../config/config.ts';
import type { Readiness } from '../../gateway/http/server.ts';
import type { Finding } from '../../platform/findings.ts';
import { createLogger } from '../../platform/logger.ts';
import { startActivityReports } from '../../meters/activity-reports.ts';
import { startMeters } from '../../meters/meter-reports.ts';
import { watchThrottle } from '../../meters/watch-throttle.ts';
import { createMetrics, type Metrics, type MetricValues } from '../../platform/metrics.ts';
import type { DatabaseTarget } from '../../config/addresses/database.ts';
import type { ProjectionName } from '../../projections/projection.ts';
import type { ProjectionStatus } from '../../projections/runner/statuses.ts';
import { snapshotFolder } from '../../projections/snapshot/format.ts';
import { systemRandom as random } from '../../platform/random.ts';
import { measureTransport } from '../../transport/measured-transport.ts';
import type { Application } from '../application.ts';
import { loadGateway } from '../load-gateway.ts';
import { openReadSide, type ReadSide } from '../read-side.ts';
import { createShutdownStack, type ShutdownStack } from '../shutdown-stack.ts';
import { Pipe, type Frame } from './pipe.ts';
import { mirrorMembership } from './mirror-membership.ts';
import { openRemoteLog } from './remote-log.ts';
import { joinSiblings } from './remote-siblings.ts';
import { openRemoteTransport } from './remote-transport.ts';
import { traceCommands } from '../../actors/traced-commands.ts';
import { traceTransport } from '../../transport/traced-transport.ts';
import { startTracing } from '../start-tracing.ts';

export type WorkerRole = 'gateway' | 'projections';

/** The calls that the main process makes to a worker. */
export type WorkerService = {
  /** A gateway returns its URL. */
  start(assignment: Assignment): Promise<{ readonly url: string } | undefined>;
  status(projection: ProjectionName): Promise<ProjectionStatus | undefined>;
  metrics(): Promise<MetricValues>;
  ping(): void;
  stop(): Promise<void>;
};

/** The calls that a gateway worker makes to the main process. */
export type NodeService = {
  ready(): Promise<Readiness>;
  readFindings(): Promise<readonly Finding[]>;
  metrics(): Promise<string>;
  /** Sends a heartbeat now. */
  announce(): void;
};

interface Assignment {
  readonly config: Config;
  readonly target: DatabaseTarget;
  readonly connections: number;
  readonly nodeId: string;
  readonly space: string;
  /** 0 for the projection worker. Gateways are numbered from 1. */
  readonly number: number;
  readonly gateways: number;
}

/** Runs this process as a worker of the process that forked it. */
export async function runWorker(loadApplication: (config: Config) => Promise<Application>, role: WorkerRole): Promise<void> {
  const pipe = new Pipe((frames) => process.send!(frames, () => undefined));
  process.on('message', (frames: Frame[]) => pipe.receive(frames));
  const node = pipe.remote<NodeService>('node');
  const metrics = { ...createMetrics({ process: true }), text: () => node.metrics() };
  let stack: ShutdownStack | undefined;
  let running: ReadSide['running'] = [];

  pipe.serve<WorkerService>('worker', {
    async start(assignment) {
      const { config, number, gateways } = assignment;
      const application = await loadApplication(config);
      const startGateway = role === 'gateway' ? await loadGateway(application) : undefined;
      stack = createShutdownStack(createLogger(config.logLevel));
      const siblings = joinSiblings(pipe, { count: gateways, isFirst: number === 1 });
      const ports = await openPorts(application, assignment, { role, pipe, metrics }, stack);
      running = ports.running;
      if (startGateway === undefined) return void (await application.startBackgroundTasks?.(ports, config, stack));

      const [membership] = await Promise.all([mirrorMembership(ports), node.announce()]);
      const commands = traceCommands(createCommandClient({ ...ports, decider: application.decider, membership }), ports.tracer);
      const gatewayPorts = { ...ports, membership, commands, siblings, ready: () => node.ready(), readFindings: () => node.readFindings() };
      const { url } = await startGateway(gatewayPorts, config, stack).finally(siblings.open);
      return { url };
    },
    status: async (projection) => running.find(({ name }) => name === projection)?.status(),
    metrics: () => metrics.values(),
    ping: () => undefined,
    stop: async () => stack?.stop(),
  });
  pipe.oneWay<{ loaded(): void }>('fork').loaded();
}

/** Opens the dependencies that both kinds of worker need. */
async function openPorts(
  application: Application,
  { config, target, connections, nodeId, space, number }: Assignment,
  { role, pipe, metrics }: { readonly role: WorkerRole; readonly pipe: Pipe; readonly metrics: Metrics },
  stack: ShutdownStack,
) {
  const { eventTypes, projections, stateTableSql = [] } = application;
  const logger = createLogger(config.logLevel);
  const tracer = await startTracing({ nodeId, roles: [role], worker: number, clock, logger }, stack);
  const log = await openRemoteLog(pipe, eventTypes);
  stack.push('event log', () => log.close());
  const transport = traceTransport(measureTransport(openRemoteTransport(pipe, { clock, logger }), clock, metrics), tracer);
  stack.push('transport', () => transport.close());
  const ports = { nodeId, space, log, transport, clock, random, logger, metrics, tracer };
  const meters = startMeters(ports);
  stack.push('meters', () => meters.stop());
  // Reports contain cumulative totals per sender, so each process needs its own id.
  const activity = startActivityReports({ ...ports, nodeId: `${nodeId}/${number}` });
  stack.push('reports of activity', () => activity.stop());
  const throttle = await watchThrottle(ports);
  stack.push('throttle of cleaning up', () => throttle.stop());
  const readSide = await openReadSide(
    target,
    {
      ...ports,
      projections,
      stateTableSql,
      throttle,
      damageWatch: application.watchDamage?.(ports),
      roles: [role],
      databaseConnections: connections,
      snapshotDirectory: join(config.dataDirectory, snapshotFolder),
      onApplied: (events) => meters.count('eventsProjected', events),
      isStandalone: true,
      isPartitioned: () => false,
      isClusterUpToDate: () => true,
    },
    stack,
  );
  return { ...ports, ...readSide, meters };
}
