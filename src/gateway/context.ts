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
import { parseCommandId } from '../events/ids.ts';
import { limits } from '../config/limits.ts';
import { apiError, badUserInput, retryAfterMs } from './errors.ts';
import type { Database } from '../projections/postgres/database.ts';
import type { PushCounts, Throughput } from './live/throughput.ts';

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

/**
 * Sends a command to the actor of a user, by default the viewer's.
 * @throws TIMEOUT when the outcome is unknown. The error names the `commandId`, with which the client may repeat the command.
 * @throws OVERLOADED when the command had no effect: the actor is busy, its node leaves, or the log takes nothing (a full disk).
 */
export async function sendCommand(
  context: GatewayContext,
  command: Command,
  chosenId: string | null | undefined,
  userId: UserId = viewerOf(context),
): Promise<CommandResult> {
  const send = (passed: Command) => askActor(context, passed, chosenId, userId);
  return context.services.gate?.(context, command, send) ?? send(command);
}

async function askActor(
  context: GatewayContext,
  command: Command,
  chosenId: string | null | undefined,
  userId: UserId,
): Promise<CommandResult> {
  const { answer, commandId } = await context.services.commands.send(userId, command, parseChosenId(chosenId));
  switch (answer.outcome) {
    case 'accepted':
      return { accepted: true, ...answer, commandId };
    case 'rejected':
      // Resolvers have checked that other users exist. So it is the viewer who does not, as after a restore of an older backup.
      if (answer.rejection === 'user-not-found') throw apiError('UNAUTHENTICATED');
      return { accepted: false, rejection: answer.rejection, commandId };
    case 'overloaded':
      throw apiError('OVERLOADED', 'Too much is waiting for this account. Try again.', { commandId, retryAfterMs: answer.retryAfterMs });
    case 'unavailable':
      throw apiError('OVERLOADED', 'Nothing can be written at the moment, and nothing was. Try again.', { commandId, retryAfterMs });
    case 'unknown':
      throw apiError('TIMEOUT', undefined, { commandId });
  }
}

/** @throws BAD_USER_INPUT */
export function parseChosenId(text: string | null | undefined): { commandId?: CommandId } {
  if (text === null || text === undefined) return {};
  const commandId = parseCommandId(text);
  if (commandId === undefined) throw badUserInput(`A commandId has 1 to ${limits.commandIdLengthMax} printable characters.`);
  return { commandId };
}
