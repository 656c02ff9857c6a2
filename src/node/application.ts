import type { Meters } from '../meters/meter-reports.ts';
import type { Readiness, Routes } from '../gateway/http/server.ts';
import type { SocketRoute } from '../gateway/websocket/websocket.ts';
import type { Transport } from '../transport/transport.ts';
import type { Logger } from '../platform/logger.ts';
import type { EventTypes } from '../events/event-types.ts';
import type { Metrics } from '../platform/metrics.ts';
import type { Decider } from '../actors/decider.ts';
import type { Api } from '../gateway/graphql/schema.ts';
import type { Projection } from '../projections/projection.ts';
import type { EventLog, NonEmpty } from '../events/event-log.ts';
import type { CaughtUp } from '../projections/runner/caught-up.ts';
import type { Random } from '../platform/random.ts';
import type { ClusterView, GatewayServices } from '../gateway/context.ts';
import type { Config } from '../config/config.ts';
import type { ShutdownStack } from './shutdown-stack.ts';
import type { Clock } from '../platform/clock.ts';
import type { CommandClient } from '../actors/command-client.ts';
import type { Database } from '../projections/postgres/database.ts';
import type { Siblings } from '../gateway/siblings.ts';
import type { StateTableSql } from '../projections/migrate-schema.ts';
import type { Tracer } from '../platform/tracing/tracer.ts';
import type { IsBuilt } from '../projections/runner/initial-build.ts';
import type { KnownDamage } from '../platform/damage.ts';
import type { DataDirectory } from '../platform/disk/data-directory.ts';
import type { Finding } from '../platform/findings.ts';
import type { Role } from '../config/settings.ts';
import type { Membership } from '../actors/cluster/members.ts';
import type { DatabaseDamageWatch, ReadSide } from './read-side.ts';

/** An application that runs on the engine, such as the social network in `network.ts`. */
export interface Application {
  readonly eventTypes: EventTypes;
  readonly decider: Decider;
  /** The application's read models. Nodes advertise the version of the first one in their heartbeats. */
  readonly projections: NonEmpty<Projection>;
  /** The name of the extension module that the application includes. Nodes advertise it in their heartbeats. */
  readonly extension?: string;
  readonly stateTableSql?: readonly StateTableSql[];
  /** Lets the application write its defaults to a new log. A node calls it before its first append. */
  initializeLog?(log: EventLog, clock: Clock): Promise<void>;
  /** Called once in each process, before it opens the database. */
  watchDamage?(ports: { readonly clock: Clock; readonly logger: Logger }): DamageWatch;
  /** Looks for anything that an operator should know. It must not reject. */
  inspect?(node: InspectedNode): Promise<readonly Finding[]>;
  /** Starts background tasks on the nodes that have the `projections` role. */
  startBackgroundTasks?(ports: BackgroundTaskPorts, config: Config, stack: ShutdownStack): Promise<void>;
  /** Called only on gateways, concurrently with the rest of startup, because GraphQL is the slowest part to load. */
  loadApi(): Promise<ApiModule>;
}

/** Keeps a record of the damaged data that a process meets. */
export interface DamageWatch extends DatabaseDamageWatch {
  /** Called in a node's main process. */
  start(ports: DamagePorts, stack: ShutdownStack): Promise<NodeDamage>;
}

export interface DamagePorts extends Pick<BackgroundTaskPorts, 'log' | 'clock' | 'logger' | 'metrics'> {
  readonly database: Database | undefined;
  readonly directory: DataDirectory;
  readonly bareTransport: Transport;
  readonly space: string;
}

export interface NodeDamage extends Pick<DamageWatch, 'observe'> {
  /** Returns the known damage of the whole site. While the record is out of reach, it returns what this node knows. */
  read(): Promise<readonly KnownDamage[]>;
}

export interface InspectedNode {
  readonly roles: readonly Role[];
  readonly directory: DataDirectory;
  readonly log: EventLog;
  readonly membership: Membership;
  readonly readSide: ReadSide | undefined;
  readonly media: Config['media'];
  readonly damage: NodeDamage;
  readonly ready: () => Promise<Readiness>;
  readonly clock: Clock;
}

export interface BackgroundTaskPorts {
  readonly nodeId: string;
  readonly log: EventLog;
  readonly database: Database;
  readonly caughtUp: CaughtUp;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  /** Undefined while tracing is off. */
  readonly tracer?: Tracer | undefined;
}

/** The client-facing part of an application. */
export interface ApiModule {
  readonly api: Api;
  /** An SQL condition on a row of `starling.sessions` that is true if an event has ended the session. */
  readonly isSessionEnded?: string;
  /** Starts any services that the resolvers need in addition to the engine's. */
  start?(engine: GatewayServices, ports: GatewayPorts, config: Config, stack: ShutdownStack): Promise<StartedApi>;
}

export interface StartedApi {
  readonly services: GatewayServices;
  /** Replaces `ApiModule.api`, if the settings change it. */
  readonly api?: Api;
  readonly routes?: Routes;
  readonly socketRoute?: SocketRoute;
  /** Overrides the node's default readiness check. */
  readonly ready?: () => Promise<Readiness>;
}

export interface GatewayPorts extends BackgroundTaskPorts {
  readonly commands: CommandClient;
  readonly transport: Transport;
  readonly space: string;
  readonly meters: Meters;
  readonly cluster: ClusterView;
  readonly isBuilt?: IsBuilt;
  /** Undefined if the node has only one gateway process. */
  readonly siblings?: Siblings;
  readonly ready: () => Promise<Readiness>;
  readonly readFindings: () => Promise<readonly Finding[]>;
}
