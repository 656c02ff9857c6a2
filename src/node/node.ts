import { createCommandClient, type CommandClient } from '../actors/command-client.ts';
import type { Membership } from '../actors/cluster/members.ts';
import type { ActorHost } from '../actors/runtime/host.ts';
import type { SnapshotStore } from '../actors/snapshots/snapshots.ts';
import { systemClock, type Clock } from '../platform/clock.ts';
import type { Config } from '../config/config.ts';
import { logFolder, type DataDirectory } from '../platform/disk/data-directory.ts';
import type { EventLog } from '../events/event-log.ts';
import type { LmdbEventLog } from '../events/lmdb/log.ts';
import type { GatewayServices } from '../gateway/context.ts';
import type { Readiness } from '../gateway/http/server.ts';
import { limits } from '../config/limits.ts';
import type { Finding } from '../platform/findings.ts';
import type { Logger } from '../platform/logger.ts';
import { createMetrics, type Metrics } from '../platform/metrics.ts';
import type { DatabaseTarget } from '../config/addresses/database.ts';
import type { Database } from '../projections/postgres/database.ts';
import { snapshotFolder } from '../projections/snapshot/format.ts';
import { systemRandom, type Random } from '../platform/random.ts';
import type { Role } from '../config/settings.ts';
import { startActivityReports } from '../meters/activity-reports.ts';
import { startMeters } from '../meters/meter-reports.ts';
import { watchThrottle } from '../meters/watch-throttle.ts';
import type { Throttle } from '../platform/throttle.ts';
import { measureTransport } from '../transport/measured-transport.ts';
import type { Transport } from '../transport/transport.ts';
import { mainProcessRoles } from './cores/plan.ts';
import type { Workers } from './cores/workers.ts';
import { watchFindings } from './findings/watch-findings.ts';
import { joinCluster } from './join-cluster.ts';
import type { LaunchedDatabase } from './launch-database.ts';
import { loadGateway } from './load-gateway.ts';
import { LogLossGuard } from './log-loss-guard.ts';
import { startMetrics } from './node-metrics.ts';
import { openLog } from './open-log.ts';
import { prepareSnapshots } from './open-snapshots.ts';
import { openTransport } from './open-transport.ts';
import { openReadSide, withoutOptional, type ReadSide } from './read-side.ts';
import { createReadiness } from './readiness.ts';
import type { ShutdownStack } from './shutdown-stack.ts';
import { startActors } from './start-actors.ts';
import type { Application, NodeDamage } from './application.ts';
import { traceCommands } from '../actors/traced-commands.ts';
import { traceTransport } from '../transport/traced-transport.ts';
import { startTracing } from './start-tracing.ts';
import type { Decider } from '../actors/decider.ts';
import { scaledToMemory } from '../platform/machine-memory.ts';
import { isStandalone } from '../projections/runner/lease.ts';
import { observeErrors } from '../events/observe-damage.ts';

// A node is one Starling process, plus its worker processes if the machine has enough cores. This file wires its components together, in
// the order below. A single node runs all of them. In a cluster, a node's roles select which of the last three it runs.
//
//   log        stores the events, and is the source of truth
//   transport  carries messages between nodes
//   readSide   the PostgreSQL read models, and the projections that build them
//   actors     decide commands and append events
//   gateway    serves clients over HTTP and WebSocket

/** A running node, as seen by command-line jobs. */
export interface Node {
  readonly id: string;
  readonly roles: readonly Role[];
  /** Milliseconds since the epoch. */
  readonly startedAt: number;
  readonly directory: DataDirectory;
  readonly log: EventLog;
  /** The same object as `log` if the log is stored in this node's data directory. */
  readonly embeddedLog: LmdbEventLog | undefined;
  /** Resolves if the log fails permanently. The process must then be restarted. */
  readonly logFailed: Promise<Error>;
  /** Resolves if a worker process dies. The node must then be restarted. */
  readonly workerFailed: Promise<Error> | undefined;
  readonly damage: NodeDamage;
  readonly transport: Transport;
  /** The NATS namespace. */
  readonly space: string;
  readonly membership: Membership;
  /** Undefined on a node that runs only actors. */
  readonly readSide: ReadSide | undefined;
  readonly actors: ActorHost | undefined;
  readonly decider: Decider;
  readonly openSnapshots: () => Promise<SnapshotStore>;
  readonly commands: CommandClient;
  /** Slows down background jobs while the site is busy. */
  readonly throttle: Throttle;
  /** The readiness check, which tells a load balancer whether to route clients to this node. */
  readonly ready: () => Promise<Readiness>;
  /** What `starling status` reports, at most a second old. */
  readonly readFindings: () => Promise<readonly Finding[]>;
  /** The gateway's URL, if this node runs a gateway. */
  readonly url: string | undefined;
  /** The gateway's services, if it runs in this process. */
  readonly gatewayServices: GatewayServices | undefined;
  readonly publicUrl: Config['publicUrl'];
  readonly backendOnly: boolean;
  /** Where uploaded media is stored. */
  readonly media: Config['media'];
  readonly ffmpeg: Config['ffmpeg'];
  readonly siteKeySource: Config['siteKey'];
  readonly federationSettings: Pick<Config, 'federation' | 'federationOrigins' | 'internetAccess' | 'trustedProxies'>;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

export interface NodeOptions {
  readonly roles: readonly Role[];
  readonly directory: DataDirectory;
  readonly logger: Logger;
  /** Undefined if the node's roles need no database. */
  readonly database: LaunchedDatabase | undefined;
  /** Worker processes, which run the projections and usually the gateway in place of the main process. */
  readonly workers?: Workers | undefined;
  /** The components that are already running. Each is pushed once it has started, and they are stopped in reverse order. */
  readonly stack: ShutdownStack;
  /** Called as soon as the log is open. Returns the settings with which the node runs. */
  readonly completeSettings: (log: EventLog) => Promise<Config>;
  /** Called after the database has been migrated and before any request is served. */
  readonly beforeServing?: (database: Database, log: EventLog) => Promise<void>;
}

/** Starts the components in dependency order. If this throws, the caller must stop `options.stack`. */
export async function startNode(application: Application, given: Config, options: NodeOptions): Promise<Node> {
  const { roles, directory, logger, stack, workers } = options;
  const ownRoles = workers ? mainProcessRoles(workers.plan) : roles;
  const { eventTypes, decider, projections } = application;
  const [clock, random, metrics] = [systemClock, systemRandom, createMetrics({ process: true })];
  const [id, startedAt] = [Buffer.from(random.bytes(6)).toString('hex'), clock.now()];
  const loadingGateway = ownRoles.includes('gateway') ? loadGateway(application) : undefined;
  // Avoid an unhandled rejection if another component fails before this promise is awaited.
  loadingGateway?.catch(() => undefined);

  const tracer = await startTracing({ nodeId: id, roles: ownRoles, clock, logger }, stack);
  const logPorts = { eventTypes, clock, random, logger, metrics };
  const { logFailed, space, ...bare } = await openLog(given, directory, logPorts, stack, options.database);
  const damageWatch = application.watchDamage?.({ clock, logger });
  const observe = (error: unknown) => damageWatch?.observe(error);
  const embeddedLog = bare.embeddedLog && observeErrors(bare.embeddedLog, observe);
  const log = embeddedLog ?? observeErrors(bare.log, observe);
  const config = await options.completeSettings(log);

  const bareTransport = await openTransport(config, { nodeId: id, clock, random, logger, metrics }, stack);
  const transport = traceTransport(measureTransport(bareTransport, clock, metrics), tracer);
  // Meters are counters that nodes publish for the live throughput. They are separate from the Prometheus metrics.
  const meters = startMeters({ transport, space, nodeId: id, clock });
  stack.push('meters', () => meters.stop());
  const activity = startActivityReports({ transport, space, nodeId: id, clock, metrics });
  stack.push('reports of activity', () => activity.stop());
  const throttle = await watchThrottle({ transport, space, clock });
  stack.push('throttle of jobs', () => throttle.stop());
  let actors: ActorHost | undefined;
  const getActorStats = () => actors ?? { activeActors: 0, commandsCompleted: 0 };
  const membership = await joinCluster(
    application,
    {
      node: { id, name: config.name, pid: process.pid, extension: application.extension, roles, startedAt },
      transport,
      space,
      clock,
      logger,
      metrics,
      getActorStats,
    },
    stack,
  );
  const ports = {
    eventTypes,
    decider,
    projections,
    directory,
    nodeId: id,
    log,
    transport,
    bareTransport,
    space,
    meters,
    throttle,
    membership,
    clock,
    random,
    logger,
    metrics,
    tracer,
  };

  // Open the database before starting the actors, so that a database that is ahead of the log is rejected before anything is appended.
  const target = await options.database?.target;
  const readSide = target && (await startReadSide(target));
  const damage = (await damageWatch?.start({ ...ports, database: readSide?.database }, stack)) ?? { observe, read: async () => [] };
  await application.initializeLog?.(log, clock);

  const openSnapshots = await prepareSnapshots(config, ports, stack);
  if (roles.includes('actors')) actors = await startActors(config, { ...ports, openSnapshots }, stack);
  // Only an external log needs to be checked continuously for lost commits. An embedded log is opened only once, so comparing it with the
  // database at startup is enough.
  const lossGuard = readSide && !embeddedLog ? new LogLossGuard({ ...ports, database: readSide.database }) : undefined;
  const commands = traceCommands(createCommandClient({ ...ports, ...(lossGuard && { canAppend: () => lossGuard.canAppend() }) }), tracer);
  const ready = createReadiness({ ...ports, readSide: readSide && withoutOptional(readSide), lossGuard });

  const inspected = { ...ports, roles, readSide, ready, damage, media: config.media };
  const readFindings = watchFindings(async () => (await application.inspect?.(inspected)) ?? [], ports);

  const node = { ...ports, id, roles, startedAt, embeddedLog, logFailed, readSide, actors, commands, ready, readFindings };
  await startMetrics(config, { ...ports, roles, ready, logDirectory: embeddedLog && directory.inside(logFolder) }, stack);
  const gateway: { readonly url: string; readonly services?: GatewayServices } | undefined = loadingGateway
    ? readSide && (await (await loadingGateway)({ ...node, ...readSide }, config, stack))
    : target &&
      (await workers?.startGateways(
        target,
        { ready, readFindings, metrics: metrics.text, announce: membership.serve },
        { ...ports, config },
      ));
  logger.info({ node: id, roles, elapsedMs: clock.now() - startedAt }, 'node started');
  return {
    ...node,
    damage,
    openSnapshots,
    workerFailed: workers?.failed,
    url: gateway?.url,
    gatewayServices: gateway?.services,
    publicUrl: config.publicUrl,
    backendOnly: config.backendOnly,
    media: config.media,
    ffmpeg: config.ffmpeg,
    siteKeySource: config.siteKey,
    federationSettings: config,
  };

  async function startReadSide(at: DatabaseTarget): Promise<ReadSide> {
    const opened = await openReadSide(at, readSidePorts(), stack);
    if (workers) return workers.startReadModels(at, opened, { ...ports, config });
    if (roles.includes('projections')) await application.startBackgroundTasks?.({ ...ports, ...opened }, config, stack);
    return opened;
  }

  function readSidePorts() {
    const onApplied = meters.count.bind(meters, 'eventsProjected');
    // Without an actor node, nothing new is written, and the older nodes may merely be restarting.
    const isClusterUpToDate = () =>
      (membership.supportedVersions().tables ?? 0) >= projections[0].version &&
      membership.members().some((member) => member.roles.includes('actors'));
    const { databaseConnections = Math.max(limits.databaseConnectionsMin, scaledToMemory(limits.databaseConnections)) } = config;
    return {
      ...ports,
      damageWatch,
      roles: ownRoles,
      beforeServing: options.beforeServing,
      stateTableSql: application.stateTableSql ?? [],
      databaseConnections: workers?.plan.connections.main ?? databaseConnections,
      snapshotDirectory: directory.inside(snapshotFolder),
      onApplied,
      isStandalone: isStandalone({ transport: transport.name, eventLog: config.logEngine }),
      isPartitioned: () => membership.isPartitioned(),
      isClusterUpToDate,
    };
  }
}
