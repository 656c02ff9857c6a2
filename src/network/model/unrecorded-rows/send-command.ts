import type { Command } from '../../../actors/decider.ts';
import type { CommandId, UserId } from '../../../events/ids.ts';
import { apiError, retryAfterMs } from '../../../gateway/errors.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import type { OperatorFlag } from '../values/operator-flag.ts';
import type { UnrecordedRowServices } from './unrecorded-rows.ts';

/**
 * Sends a command that records an unrecorded row. It bypasses rate limits, and needs `byOperator` to reach suspended accounts. `rowId`
 * distinguishes the rows of one user. It becomes part of the command id, so it must not be personal data.
 * @throws unless the row can be removed.
 */
export async function sendRowCommand(
  { commands }: Pick<UnrecordedRowServices, 'commands'>,
  userId: string,
  command: Command & Required<OperatorFlag>,
  rowId = '',
): Promise<void> {
  const commandId = `${command.type}:${rowId}` as CommandId;
  let { reply } = await commands.send(userId as UserId, command, { commandId, clientChose: false });
  // A client may have chosen the same id, or a restored row may differ from the one that was migrated. The actor's state then decides.
  if (reply.outcome === 'rejected' && reply.rejection === 'command-id-reused') ({ reply } = await commands.send(userId as UserId, command));
  if (reply.outcome === 'accepted') return;
  if (reply.outcome !== 'rejected') throw apiError('OVERLOADED', serverMessage('error.writesUnavailable'), { retryAfterMs });
  // The rows of a deleted account are dropped.
  if (reply.rejection !== 'user-not-found') throw new Error(`${command.type} for user ${userId} was rejected: ${reply.rejection}`);
}
