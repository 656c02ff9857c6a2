import type { CommandClient } from '../actors/command-client.ts';
import { createCommandClient } from '../actors/command-client.ts';
import type { Membership } from '../actors/cluster/members.ts';
import type { ActorHost } from '../actors/runtime/host.ts';
import type { Clock } from '../platform/clock.ts';
import { systemClock } from '../platform/clock.ts';
import type { Config } from '../config/config.ts';
import { logFolder } from '../platform/disk/data-directory.ts';
import type { DataDirectory } from '../platform/disk/data-directory.ts';
import type { EventLog } from '../events/event-log.ts';
import type { LmdbEventLog } from '../events/lmdb/log.ts';
import type { Readiness } from '../gateway/http/server.ts';
import { limits } from '../config/limits.ts';
import type { Logger } from '../platform/logger.ts';
import type { Metrics } from '../platform/metrics.ts';
import { createMetrics } from '../platform/metrics.ts';
import type { DatabaseTarget } from '../config/addresses/database.ts';
import type { Database } from '../projections/postgres/database.ts';
import type { Random } from '../platform/random.ts';
import { systemRandom } from '../platform/random.ts';
import type { Role } from '../config/settings.ts';
import { startActivityReports } from '../meters/activity-reports.ts';
import { startMeters } from '../meters/meter-reports.ts';
import { watchThrottle } from '../meters/watch-throttle.ts';
import type { Throttle } from '../platform/throttle.ts';
import { measureTransport } from '../transport/measured-transport.ts';
import type { Transport } from '../transport/transport.ts';
import { rolesOfMain } from './cores/plan.ts';
import type { Workers } from './cores/workers.ts';
import { joinCluster } from './join-cluster.ts';
import type { LaunchedDatabase } from './launch-database.ts';
import { loadGateway } from './load-gateway.ts';
import { LogEnd } from './log-end.ts';
import { showMetrics } from './node-metrics.ts';
import { openLog } from './open-log.ts';
import { openTransport } from './open-transport.ts';
import type { ReadSide } from './read-side.ts';
import { openReadSide } from './read-side.ts';
import { createReadiness } from './readiness.ts';
import type { ShutdownStack } from './shutdown-stack.ts';
import { startActors } from './start-actors.ts';
import type { Application } from './application.ts';

// A node is one process of Starling, with its workers where there are cores for them. It has every part of the system, or those that its roles say.
//
//   log         what happened
//   transport   how nodes talk
//   readSide    what can be read
//   actors      who decides
//   gateway     who asks

/** A running node, as jobs of the command line use it. */
export interface Node {
  readonly id: string;
  readonly roles: readonly Role[];
  /** Milliseconds since the epoch. */
  readonly startedAt: number;
  readonly directory: DataDirectory;
  readonly log: EventLog;
  /** The same log, where it is in the data directory of this node. */
  readonly embeddedLog: LmdbEventLog | undefined;
  /** Resolves when the log has stopped for good: only a new start of the process helps. */
  readonly logStopped: Promise<Error>;
  /** Resolves when one of its worker processes has died. The same helps. */
  readonly workerFailed: Promise<Error> | undefined;
  readonly transport: Transport;
  readonly membership: Membership;
  /** Undefined for a node that has only actors. */
  readonly readSide: ReadSide | undefined;
  readonly actors: ActorHost | undefined;
  readonly commands: CommandClient;
  /** For long jobs. */
  readonly throttle: Throttle;
  /** May a load balancer send clients here? */
  readonly ready: () => Promise<Readiness>;
  /** Address of the gateway, if there is one. */
  readonly url: string | undefined;
  readonly publicUrl: Config['publicUrl'];
  /** Where pictures are kept. */
  readonly media: Config['media'];
  readonly siteKeySource: Config['siteKey'];
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

export interface NodeOptions {
  readonly roles: readonly Role[];
  readonly directory: DataDirectory;
  readonly logger: Logger;
  /** Undefined for a node that needs none. */
  readonly database: LaunchedDatabase | undefined;
  /** Processes that take over the read models, and mostly the gateway. */
  readonly workers?: Workers | undefined;
  /** Has what runs already. Each part is pushed when it has started, and they stop in reverse order. */
  readonly stack: ShutdownStack;
  /** Called when the tables are up to date, before anybody is served. */
  readonly beforeServing?: (database: Database, log: EventLog) => Promise<void>;
}

/** Starts each part after those that it needs. When one fails, stop `stack`. */
export async function startNode(application: Application, config: Config, options: NodeOptions): Promise<Node> {
  const { roles, directory, logger, stack, workers } = options;
  const ownRoles = workers ? rolesOfMain(workers.plan) : roles;
  const { eventTypes, decider, projections } = application;
  const [clock, random, metrics] = [systemClock, systemRandom, createMetrics({ process: true })];
  const [id, startedAt] = [Buffer.from(random.bytes(6)).toString('hex'), clock.now()];
  const loadingGateway = ownRoles.includes('gateway') ? loadGateway(application) : undefined;
  // When another part fails first, nobody waits for this one.
  loadingGateway?.catch(() => undefined);

  const { log, embeddedLog, logStopped, space } = await openLog(config, directory, { eventTypes, clock, random, logger, metrics }, stack);

  const bareTransport = await openTransport(config, { nodeId: id, clock, random, logger, metrics }, stack);
  const transport = measureTransport(bareTransport, clock, metrics);
  const meters = startMeters({ transport, space, nodeId: id, clock });
  stack.push('meters', () => meters.stop());
  const activity = startActivityReports({ transport, space, nodeId: id, clock, metrics });
  stack.push('reports of activity', () => activity.stop());
  const throttle = await watchThrottle({ transport, space, clock });
  stack.push('throttle of jobs', () => throttle.stop());
  let actors: ActorHost | undefined;
  const describe = () => actors ?? { activeActors: 0, commandsAnswered: 0 };
  const membership = await joinCluster(
    application,
    { node: { id, name: config.name, pid: process.pid, roles, startedAt }, transport, space, clock, logger, metrics, describe },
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
  };

  // Before the actors: a database that has more than the log is refused before anything is appended.
  const target = await options.database?.target;
  const readSide = target && (await startReadSide(target));

  if (roles.includes('actors')) actors = await startActors(config, directory, ports, stack);
  // An embedded log is opened once, and was compared with the database then.
  const logEnd = readSide && !embeddedLog ? new LogEnd({ ...ports, database: readSide.database }) : undefined;
  const commands = createCommandClient({ ...ports, ...(logEnd && { mayAppend: () => logEnd.mayAppend() }) });
  const ready = createReadiness({ ...ports, readSide, logEnd });

  const node = { ...ports, id, roles, startedAt, embeddedLog, logStopped, readSide, actors, commands, ready };
  await showMetrics(config, { ...ports, roles, ready, logDirectory: embeddedLog && directory.inside(logFolder) }, stack);
  const gateway = loadingGateway
    ? readSide && (await (await loadingGateway)({ ...node, ...readSide }, config, stack))
    : target && (await workers?.startGateways(target, { ready, metrics: metrics.text, announce: membership.serve }, ports));
  logger.info({ node: id, roles, elapsedMs: clock.now() - startedAt }, 'node started');
  return {
    ...node,
    workerFailed: workers?.failed,
    url: gateway?.url,
    publicUrl: config.publicUrl,
    media: config.media,
    siteKeySource: config.siteKey,
  };

  async function startReadSide(at: DatabaseTarget): Promise<ReadSide> {
    const opened = await openReadSide(at, readSidePorts(), stack);
    if (workers) return workers.startReadModels(at, opened, ports);
    if (roles.includes('projections')) await application.startWorkers?.({ ...ports, ...opened }, config, stack);
    return opened;
  }

  function readSidePorts() {
    const onApplied = meters.count.bind(meters, 'eventsProjected');
    const isClusterUpToDate = () => (membership.understood().tables ?? 0) >= projections[0].version;
    const { databaseConnections = limits.databaseConnections, natsUrl } = config;
    return {
      ...ports,
      roles: ownRoles,
      ...(options.beforeServing && { beforeServing: options.beforeServing }),
      stateMigrations: application.stateMigrations ?? [],
      isAlone: natsUrl === undefined,
      databaseConnections: workers?.plan.connections.main ?? databaseConnections,
      onApplied,
      isCutOff: () => membership.isCutOff(),
      isClusterUpToDate,
    };
  }
}
