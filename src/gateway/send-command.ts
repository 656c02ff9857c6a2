import type { CommandId, UserId } from '../events/ids.ts';
import type { Command } from '../actors/decider.ts';
import { parseCommandId } from '../events/ids.ts';
import { limits } from '../config/limits.ts';
import { apiError, badUserInput, retryAfterMs } from './errors.ts';
import { viewerOf } from './context.ts';
import type { GatewayContext, CommandResult } from './context.ts';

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
