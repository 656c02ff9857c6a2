import { userIdOf } from '../../../../events/ids.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import type { Context } from '../../../model/context.ts';
import { parseAccountInput } from '../../../model/lookups.ts';
import { findFormerMembers } from '../../groups/queries.ts';
import { parseMessageId } from '../events.ts';
import type { ConversationRow } from '../queries/conversations.ts';
import { findMessage } from '../queries/messages.ts';
import { getConversation } from './conversations.ts';

/**
 * Other servers know a conversation only by its recipients, which no longer identify a group after someone has joined or left. A reply
 * therefore continues its parent's group if it addresses all current members, and otherwise only former ones.
 */
export async function findContinuedGroup(context: Context, to: readonly string[], inReplyTo = ''): Promise<ConversationRow | undefined> {
  const { services } = context;
  const parentId = parseMessageId(inReplyTo);
  const parent = parentId && (await findMessage(services, viewerOf(context), parentId));
  const conversation = parent && (await getConversation(context, { id: parent.conversationId }));
  if (!conversation?.group) return undefined;
  const addressed = to.flatMap((handle) => parseAccountInput(handle) ?? []).map((handle) => userIdOf(handle, services.namespace));
  const members = new Set([...conversation.otherIds, ...(await findFormerMembers(services.database, conversation.id))]);
  const isMatch = conversation.reachable.every((user) => addressed.includes(user)) && addressed.every((user) => members.has(user));
  return isMatch ? conversation : undefined;
}
