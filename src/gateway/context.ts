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
import type { Session } from './sessions/sessions.ts';
import type { Command, ReplyFields, Rejection } from '../actors/decider.ts';
import { apiError } from './errors.ts';
import type { Database } from '../projections/postgres/database.ts';
import type { MutationRecorder } from './graphql/mutation-recorder.ts';
import type { PushCounts } from './live/push-counts.ts';
import type { Throughput } from './live/throughput.ts';
import type { Tracer } from '../platform/tracing/tracer.ts';
import type { Credentials, CredentialServices } from './sessions/credentials.ts';

/** Services shared by all requests of a gateway. */
export interface GatewayServices extends CredentialServices {
  readonly logId: LogId;
  /** The user id namespace (`EventLog.namespace`). */
  readonly namespace: string;
  /** Returns the position of the last event, or undefined if the log is empty. */
  logTail(): Promise<Position | undefined>;
  readonly commands: CommandClient;
  readonly gate?: CommandGate | undefined;
  readonly database: Database;
  readonly caughtUp: CaughtUp;
  readonly throughput: Throughput;
  readonly pushCounts: PushCounts;
  readonly passwords: Passwords;
  readonly attempts: AttemptLimits;
  readonly cluster: ClusterView;
  readonly siblings?: Siblings | undefined;
  readonly operators: Operators;
  /** The site's public URL, if configured. */
  readonly publicUrl?: string | undefined;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  /** Undefined while tracing is off. */
  readonly tracer?: Tracer | undefined;
  /** Shared by the whole gateway, so that an outage is logged once. */
  readonly maskError: ErrorMask;
  /** Constructs `context.loaders`: the application's data loaders, which cache reads for one viewer and one operation. */
  readonly Loaders?: new (services: never, viewerId: UserId | null) => unknown;
  readonly operationHooks?: OperationHooks;
}

/** The application's part in handling a request's `extensions`. */
export interface OperationHooks {
  /** Makes the whole query reflect `position`. */
  waitFor(context: GatewayContext, position: Position): Promise<void>;
  /** Returns the public form of an entry in a payload's `userErrors`. */
  formatUserError(error: unknown): object | undefined;
  /** Mutations that are safe to repeat although they have no `commandId`. */
  readonly repeatableMutations: readonly string[];
}

/** This gateway's view of the cluster. */
export interface ClusterView {
  nodes(): readonly Member[];
  /** Whether every node can read events of this generation. */
  understands(generation: number): boolean;
  readonly transport: string;
  readonly eventLog: string;
  projections(): Promise<readonly ProjectionStatus[]>;
}

/** The context of one query, one mutation or one subscription event. */
export interface GatewayContext extends Credentials {
  readonly services: GatewayServices;
  readonly viewerId: UserId | null;
  readonly clientInfo: ClientInfo;
  readonly loaders: unknown;
  /** Set if the request has `extensions.commandId`. */
  recorder?: MutationRecorder;
  /** Set if a subscription has `extensions.resumeToken`. */
  resumeToken?: string | null;
  /** Set by `asOneAction`. */
  readonly action?: { hasBegun: boolean };
}

/** The part of a context that is the same for all viewers. */
export interface SiteContext {
  readonly services: GatewayServices;
  readonly clientInfo: Pick<ClientInfo, 'publicUrl'>;
}

export interface ClientInfo {
  /** The client's IP address. Used only for rate limits, and never logged. */
  readonly address: string;
  readonly userAgent?: string | undefined;
  /** From `isLocalClient`. */
  readonly isLocal?: boolean;
  /** The site's base URL, from `publicUrlOf`. */
  readonly publicUrl: string;
}

export function createContext(
  services: GatewayServices,
  session: Session | null,
  clientInfo: ClientInfo,
  hasServerKey = false,
): GatewayContext {
  const viewerId = session?.userId ?? null;
  return {
    services,
    session,
    hasServerKey,
    viewerId,
    clientInfo,
    loaders: services.Loaders && new services.Loaders(services as never, viewerId),
  };
}

/**
 * The context for a fixed number of commands that belong together. Once a rate limit has admitted one that took effect, the others are
 * counted but not refused, so that a limit never leaves the action half done.
 */
export function asOneAction<Context extends GatewayContext>(context: Context): Context {
  return { ...context, action: { hasBegun: false } };
}

/** A command is accepted or rejected. Any other outcome is thrown. */
export type CommandResult =
  | ({
      readonly accepted: true;
      readonly position: Position;
      readonly commandId: CommandId;
      readonly repeated: boolean;
      readonly noted?: true;
    } & ReplyFields)
  | { readonly accepted: false; readonly rejection: Rejection; readonly commandId: CommandId };

/** Middleware around every client command, which lets the application apply rate limits. */
export type CommandGate = (
  context: GatewayContext,
  command: Command,
  send: (command: Command) => Promise<CommandResult>,
) => Promise<CommandResult>;

/**
 * Returns the id of the logged-in user.
 * @throws UNAUTHENTICATED
 */
export function viewerOf(context: GatewayContext): UserId {
  if (context.viewerId !== null) return context.viewerId;
  if (!context.hasServerKey) throw apiError('UNAUTHENTICATED');
  throw apiError('UNAUTHENTICATED', 'This operation needs a user. Send "Starling-User: EXTERNAL_ID" with the server key.');
}

/** The product's server acts for itself. With `Starling-User`, it acts for that user instead. */
export const isProduct = ({ hasServerKey, viewerId }: GatewayContext): boolean => hasServerKey && viewerId === null;

/** @throws UNAUTHENTICATED or FORBIDDEN unless the request was made with a server key. */
export function requireServerKey({ session, hasServerKey }: Credentials): void {
  if (!hasServerKey)
    throw apiError(
      session ? 'FORBIDDEN' : 'UNAUTHENTICATED',
      'This requires a server key. Send one of STARLING_SERVER_KEYS as "Authorization: Bearer KEY".',
    );
}
