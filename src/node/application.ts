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
import type { StateTableSql } from '../projections/migrate.ts';

/** What runs on the engine: the network (`network.ts`), or something else. */
export interface Application {
  readonly eventTypes: EventTypes;
  readonly decider: Decider;
  /** Its read models. Nodes tell each other the version of the first. */
  readonly projections: NonEmpty<Projection>;
  readonly stateMigrations?: readonly StateTableSql[];
  /** Starts what works beside the projections, on the nodes that have this role. */
  startWorkers?(ports: WorkerPorts, config: Config, stack: ShutdownStack): Promise<void>;
  /** Called only on gateways, while the other parts start: GraphQL takes longest to load. */
  loadApi(): Promise<ApiModule>;
}

export interface WorkerPorts {
  readonly nodeId: string;
  readonly log: EventLog;
  readonly database: Database;
  readonly caughtUp: CaughtUp;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

/** What clients see of an application. */
export interface ApiModule {
  readonly api: Api;
  /** SQL of a boolean over a row of `starling.sessions`: has the log ended it? */
  readonly isSessionEnded?: string;
  /** Starts what its resolvers need beyond the services of the engine. */
  start?(machine: GatewayServices, ports: GatewayPorts, config: Config, stack: ShutdownStack): Promise<StartedApi>;
}

export interface StartedApi {
  readonly services: GatewayServices;
  readonly routes?: Routes;
  readonly socketRoute?: SocketRoute;
  /** In the place of the node's own readiness. */
  readonly ready?: () => Promise<Readiness>;
}

export interface GatewayPorts extends WorkerPorts {
  readonly commands: CommandClient;
  readonly transport: Transport;
  readonly space: string;
  readonly meters: Meters;
  readonly cluster: ClusterView;
  /** Undefined for the only gateway of a node. */
  readonly siblings?: Siblings;
  readonly ready: () => Promise<Readiness>;
}
