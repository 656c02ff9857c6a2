import type { Command } from '../../../../actors/decider.ts';
import { type CommandId, idFromCommand, newTimedId } from '../../../../events/ids.ts';
import type { Context } from '../../../model/context.ts';
import { type IdempotentInput, type Result, toResult } from '../../../model/result.ts';
import { type PostOwners, findPostOwners } from '../queries.ts';
import { managerOf } from '../../channels/service/send.ts';
import { parseClientCommandId, sendCommand } from '../../../../gateway/send-command.ts';
import { parsePostId } from '../../../model/values/post-id.ts';
import { waitForAtLeast } from '../../../model/read-your-writes.ts';

/**
 * Finds a post after every write that has been acknowledged, even if it is removed or deleted.
 * @throws UNAUTHENTICATED
 */
export async function findTarget(context: Context, id: string): Promise<PostOwners | undefined> {
  managerOf(context);
  await waitForAtLeast(context, ['network'], await context.services.logTail());
  const postId = parsePostId(id);
  return postId && findPostOwners(context.services.database, postId);
}

/** The sender's idempotency key must not collide with those of the author, or of other senders. */
export async function sendToAuthor(
  context: Context,
  { id, authorId }: PostOwners,
  command: Command,
  { commandId }: IdempotentInput,
): Promise<Result> {
  const { commandId: key = newTimedId(context.services.clock, context.services.random) as CommandId } = parseClientCommandId(commandId);
  const scoped = idFromCommand(context.viewerId ?? authorId, `${command.type} ${id} ${key}` as CommandId);
  return { ...toResult(await sendCommand(context, command, scoped, authorId), 'id'), commandId: key };
}
