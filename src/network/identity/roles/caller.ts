import type { Command } from '../../../actors/decider.ts';
import type { UserId } from '../../../events/ids.ts';
import { sendCommand } from '../../../gateway/send-command.ts';
import type { CommandResult } from '../../../gateway/context.ts';
import type { Context, NetworkServices } from '../../model/context.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import { requireModerator } from './roles.ts';
import { requireOperator } from '../../model/operators.ts';

/** The first argument of a staff use case that both the APIs and the command line offer. */
export type Caller = Context | CommandLine;

/**
 * The operator at the command line, who has no account and needs no role: access to the control socket or the data directory grants every
 * permission. A gateway cannot create one, so a use case that takes this type is out of the APIs' reach.
 */
export interface CommandLine {
  readonly kind: 'command-line';
  /** The services that also exist on a node without a gateway. */
  readonly services: Pick<
    NetworkServices,
    | 'database'
    | 'namespace'
    | 'evidenceLog'
    | 'clock'
    | 'random'
    | 'logger'
    | 'about'
    | 'registrationMode'
    | 'outboxRelay'
    | 'systemStreams'
  >;
  /** Sends a command to a user's actor, without rate limits, and waits until its effect can be read. */
  send(userId: UserId, command: Command): Promise<CommandResult>;
  /** Unlike the wait in a request, this one continues for as long as some node is applying events. */
  waitForLogTail(): Promise<void>;
}

export function isCommandLine(caller: Caller): caller is CommandLine {
  return 'kind' in caller && caller.kind === 'command-line';
}

/**
 * Returns the id of the moderator or operator, or null for the command line.
 * @throws UNAUTHENTICATED
 * @throws FORBIDDEN
 */
export async function authorizeModerator(caller: Caller): Promise<UserId | null> {
  return isCommandLine(caller) ? null : requireModerator(caller);
}

/**
 * Returns the id of the operator, or null for the command line.
 * @throws UNAUTHENTICATED
 * @throws FORBIDDEN
 */
export function authorizeOperator(caller: Caller): UserId | null {
  return isCommandLine(caller) ? null : requireOperator(caller);
}

/** Sends a command to the actor of `userId`. */
export function sendAs(caller: Caller, userId: UserId, command: Command): Promise<CommandResult> {
  return isCommandLine(caller) ? caller.send(userId, command) : sendCommand(caller, command, null, userId);
}

/** Waits until the read model shows everything that the log holds now. */
export function catchUp(caller: Caller): Promise<void> {
  return isCommandLine(caller) ? caller.waitForLogTail() : waitForLogTail(caller.services);
}
