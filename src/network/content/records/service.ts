import { limits } from '../../../config/limits.ts';
import { newTimedId, type UserId } from '../../../events/ids.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { sendCommand } from '../../../gateway/send-command.ts';
import type { Context } from '../../model/context.ts';
import { encodeData } from '../../model/values/data-input.ts';
import { findPost, resolveUserId, findRegistered } from '../../model/lookups.ts';
import { parsePostId } from '../../model/values/post-id.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import { fail, toResult, type IdempotentInput, type Result } from '../../model/result.ts';
import { checkReader } from '../channels/service/access.ts';
import type { CreateRecord } from './commands.ts';
import { isCollectionName, isRecordKey, type RecordId, type RecordKey } from './keys.ts';
import { findRecordId } from './queries.ts';
import { channelOfReaction } from '../reactions/channel.ts';

// No API offers these use cases directly. An extension's mutations call them, and decide what a user may store.

export type DeleteRecordInput = RecordKey & IdempotentInput;

export interface CreateRecordInput extends RecordKey, IdempotentInput {
  /** A post that the viewer can see. */
  readonly postId?: string | null | undefined;
  readonly data?: unknown;
  /** The id or handle of a user to notify. */
  readonly notify?: string | null | undefined;
}

/**
 * Stores a record as the viewer, unless the viewer has one with the same collection and key.
 * @throws UNAUTHENTICATED, BAD_USER_INPUT, RATE_LIMITED
 */
export async function createRecord(context: Context, input: CreateRecordInput): Promise<Result> {
  viewerOf(context);
  const { postId: postIdInput = null, data = null, notify = null } = input;
  const content = { ...parseRecordKey(input), ...(data !== null && { data: encodeData(data) }) };
  const postId = typeof postIdInput === 'string' ? parsePostId(postIdInput) : undefined;
  if (postIdInput !== null && postId === undefined) return fail('post-not-found', 'postId');
  const recipient = notify === null ? undefined : await findRecipient(context, notify);
  if (notify !== null && recipient === undefined) return fail('user-not-found', 'notify');
  // The command is sent even if the post is unavailable, because only the actor can recognize a retry.
  const post = postId && (await findPost(postId, context));
  const isPostUnavailable = postId !== undefined && (!post || (await checkReader(context, post, 'postId')) !== undefined);
  const command: CreateRecord = {
    type: 'CreateRecord',
    recordId: newTimedId(context.services.clock, context.services.random) as RecordId,
    ...content,
    ...(postId && { postId }),
    ...(post && channelOfReaction(post)),
    ...(recipient && { notify: recipient }),
    ...(isPostUnavailable && { isPostUnavailable }),
  };
  const reply = await sendCommand(context, command, input.commandId);
  if (reply.accepted && post) await context.services.markReadByReaction(context, post);
  return toResult(reply, isPostUnavailable ? 'postId' : 'key');
}

/**
 * Deletes one of the viewer's records, even if its post is no longer visible. Deleting a missing record succeeds and changes nothing.
 * @throws UNAUTHENTICATED, BAD_USER_INPUT
 */
export async function deleteRecord(context: Context, input: DeleteRecordInput): Promise<Result> {
  const viewerId = viewerOf(context);
  const key = parseRecordKey(input);
  await waitForLogTail(context.services);
  const recordId = await findRecordId(context.services.database, viewerId, key);
  return toResult(await sendCommand(context, { type: 'DeleteRecord', ...key, ...(recordId && { recordId }) }, input.commandId), 'key');
}

/** A suspended or deleted user counts too, so that a retry still succeeds. */
async function findRecipient(context: Context, input: unknown): Promise<UserId | undefined> {
  const userId = typeof input === 'string' ? await resolveUserId(input, context) : undefined;
  return userId && (await findRegistered(context.services, [userId])).length > 0 ? userId : undefined;
}

/** @throws BAD_USER_INPUT */
export function parseRecordKey({ collection, key }: RecordKey): RecordKey {
  if (!isCollectionName(collection))
    throw badUserInput(
      `"collection" must start with a letter, and have at most ${limits.recordCollectionLengthMax} lowercase letters, digits and underscores.`,
    );
  if (!isRecordKey(key))
    throw badUserInput(`"key" must be a string of 1 to ${limits.recordKeyBytesMax} bytes, without NUL or unpaired surrogates.`);
  return { collection, key };
}
