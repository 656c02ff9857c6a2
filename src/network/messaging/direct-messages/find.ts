import { viewerOf } from '../../../gateway/context.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { limits } from '../../../config/limits.ts';
import { findOther } from '../../model/lookups.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import type { Context } from '../../model/context.ts';
import { conversationWith, findConversation } from './queries/conversations.ts';
import type { ConversationRow } from './queries/conversations.ts';
import { parseConversationId } from './events.ts';

/** One of the viewer's; it may be a moment old. */
export async function findById(typed: string, context: Context): Promise<ConversationRow | undefined> {
  const [viewerId, id] = [viewerOf(context), parseConversationId(typed)];
  if (id === undefined) return undefined;
  const find = () => findConversation(context.services.database, viewerId, id);
  return (await find()) ?? waitForLogTail(context.services).then(find);
}

/** By its id or by handles. Undefined if that, or one of them, is unknown. @throws BAD_USER_INPUT */
export async function findNamed(
  id: string | null | undefined,
  handles: readonly string[] | null | undefined,
  context: Context,
): Promise<ConversationRow | undefined> {
  const viewerId = viewerOf(context);
  if ((id == null) === (handles == null)) throw badUserInput('Name a conversation either by its id or by the handles of the others.');
  if (handles == null) return findById(id!, context);
  const found = handles.length > limits.conversationPeopleMax ? [] : await Promise.all(handles.map((handle) => findOther(handle, context)));
  if (!found.every((other) => other !== undefined)) return undefined;
  const others = [...new Set(found)].filter((other) => other !== viewerId);
  if (others.length === 0 || others.length >= limits.conversationPeopleMax)
    throw badUserInput(`A message goes to 1 to ${limits.conversationPeopleMax - 1} other people.`);
  return conversationWith(context.services.database, viewerId, others);
}
