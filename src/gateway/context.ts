import type { CommandClient } from '../actors/command-client.ts';
import type { Member } from '../actors/cluster/members.ts';
import type { Clock } from '../platform/clock.ts';
import type { CommandId, LogId, UserId } from '../events/ids.ts';
import type { Position } from '../events/position.ts';
import type { Logger } from '../platform/logger.ts';
import type { Metrics } from '../platform/metrics.ts';
import type { CaughtUp } from '../projections/runner/caught-up.ts';
import type { ProjectionStatus } from '../projections/runner/statuses.ts';
import type { Random } from '../platform/random.ts';
import type { ErrorMask } from './error-mask.ts';
import type { Siblings } from './siblings.ts';
import type { Operators } from './operators.ts';
import type { AttemptLimits } from './attempts/attempt-limits.ts';
import type { Passwords } from './sessions/passwords.ts';
import type { Sessions, SignedIn } from './sessions/sessions.ts';
import type { Command, Made, Rejection } from '../actors/decider.ts';
import { apiError } from './errors.ts';
import type { Database } from '../projections/postgres/database.ts';
import type { PushCounts } from './live/push-counts.ts';
import type { Throughput } from './live/throughput.ts';

/** What lives as long as the gateway. */
export interface GatewayServices {
  readonly logId: LogId;
  /** Name space of user ids: `EventLog.namespace`. */
  readonly namespace: string;
  /** The end of the log now, or undefined while it is empty (`EventLog.tail`). */
  logTail(): Promise<Position | undefined>;
  readonly commands: CommandClient;
  readonly gate?: CommandGate | undefined;
  readonly database: Database;
  readonly caughtUp: CaughtUp;
  readonly throughput: Throughput;
  readonly pushCounts: PushCounts;
  readonly sessions: Sessions;
  readonly passwords: Passwords;
  readonly attempts: AttemptLimits;
  readonly cluster: ClusterView;
  readonly siblings?: Siblings | undefined;
  readonly operators: Operators;
  /** Where people reach the gateway, if the operator has said it. */
  readonly publicUrl?: string | undefined;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  /** One for the whole gateway, so that an outage is logged once. */
  readonly maskError: ErrorMask;
  /** Makes `loaders` of an operation: what the application reads for one viewer, and remembers until the answer. */
  readonly Loaders?: new (services: never, viewerId: UserId | null) => unknown;
}

/** The system as this gateway sees it. */
export interface ClusterView {
  nodes(): readonly Member[];
  /** Can every node read events of this generation? For what no actor appends. */
  understands?(generation: number): boolean;
  readonly transport: string;
  readonly eventLog: string;
  projections(): Promise<readonly ProjectionStatus[]>;
}

/** What lives as long as one operation. Queries, mutations and each execution of a subscription have the same. */
export interface GatewayContext {
  readonly services: GatewayServices;
  readonly session: SignedIn | null;
  readonly viewerId: UserId | null;
  readonly clientInfo: ClientInfo;
  readonly loaders: unknown;
}

/** Where a client is, and where it finds us. */
export interface ClientInfo {
  /** Address of the client, for rate limits alone; never logged. */
  readonly address: string;
  /** What the client calls itself: `User-Agent`. */
  readonly userAgent?: string | undefined;
  /** Address of this site, as `publicUrlOf` gives it. */
  readonly publicUrl: string;
}

export function createContext(services: GatewayServices, session: SignedIn | null, clientInfo: ClientInfo): GatewayContext {
  const viewerId = session?.userId ?? null;
  return { services, session, viewerId, clientInfo, loaders: services.Loaders && new services.Loaders(services as never, viewerId) };
}

/** What became of a command. Every other end is thrown. */
export type CommandResult =
  | ({
      readonly accepted: true;
      readonly position: Position;
      readonly commandId: CommandId;
      readonly repeated: boolean;
    } & Made)
  | { readonly accepted: false; readonly rejection: Rejection; readonly commandId: CommandId };

/** What every command of a client passes on its way to `send`, for an application that counts them. */
export type CommandGate = (
  context: GatewayContext,
  command: Command,
  send: (command: Command) => Promise<CommandResult>,
) => Promise<CommandResult>;

/** @throws UNAUTHENTICATED */
export function viewerOf(context: GatewayContext): UserId {
  if (context.viewerId === null) throw apiError('UNAUTHENTICATED');
  return context.viewerId;
}
