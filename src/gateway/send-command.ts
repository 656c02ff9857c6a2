import type { Command } from '../actors/decider.ts';
import { parseCommandId, type CommandId, type UserId } from '../events/ids.ts';
import { limits } from '../config/limits.ts';
import { serverMessage } from '../i18n/server-message.ts';
import { apiError, badUserInput, retryAfterMs } from './errors.ts';
import { viewerOf, type GatewayContext, type CommandResult } from './context.ts';
import { isStreamDamaged, type CommandReply } from '../actors/messages.ts';

/**
 * Sends a command to a user's actor, by default the viewer's.
 * @throws TIMEOUT if the outcome is unknown. The error includes the `commandId`, so that the client can retry safely.
 * @throws OVERLOADED if the command had no effect: the actor is busy, its node is shutting down, or the log is rejecting writes (a full
 * disk).
 * @throws INTERNAL if the user's stream is damaged. Clients would retry OVERLOADED in vain.
 */
export async function sendCommand(
  context: GatewayContext,
  command: Command,
  clientCommandId: string | null | undefined,
  userId: UserId = viewerOf(context),
): Promise<CommandResult> {
  const send = (passed: Command) => sendToActor(context, passed, clientCommandId, userId);
  return context.services.gate?.(context, command, send) ?? send(command);
}

/** Like `sendCommand`, but without rate limits. */
export async function sendToActor(
  context: GatewayContext,
  command: Command,
  clientCommandId: string | null | undefined,
  userId: UserId,
): Promise<CommandResult> {
  const { reply, commandId } = await context.services.commands.send(userId, command, parseClientCommandId(clientCommandId));
  const result = toCommandResult(reply, commandId);
  if (result.accepted) context.recorder?.recordWrite(result.position);
  // Resolvers have already checked that other users exist, so the missing user is the viewer. This can happen after restoring an older backup.
  else if (result.rejection === 'user-not-found') throw apiError('UNAUTHENTICATED');
  return result;
}

/** @throws TIMEOUT, OVERLOADED or INTERNAL, as `sendCommand` does. */
export function toCommandResult(reply: CommandReply, commandId: CommandId): CommandResult {
  switch (reply.outcome) {
    case 'accepted':
      return { accepted: true, ...reply, commandId };
    case 'rejected':
      return { accepted: false, rejection: reply.rejection, commandId };
    case 'overloaded':
      throw apiError('OVERLOADED', serverMessage('error.accountOverloaded'), { commandId, retryAfterMs: reply.retryAfterMs });
    case 'unavailable':
      if (isStreamDamaged(reply)) throw apiError('INTERNAL', serverMessage('error.accountDamaged'), { commandId });
      if (reply.reason === 'upgrade-in-progress')
        throw apiError('OVERLOADED', serverMessage('error.upgradeInProgress'), { commandId, retryAfterMs });
      throw apiError('OVERLOADED', serverMessage('error.writesUnavailable'), { commandId, retryAfterMs });
    case 'unknown':
      throw apiError('TIMEOUT', undefined, { commandId });
  }
}

/** @throws BAD_USER_INPUT */
export function parseClientCommandId(text: string | null | undefined): { commandId?: CommandId } {
  if (text === null || text === undefined) return {};
  const commandId = parseCommandId(text);
  if (commandId === undefined) throw badUserInput(`"commandId" must have 1 to ${limits.commandIdLengthMax} printable characters.`);
  return { commandId };
}
