import type { UserId } from '../../../../events/ids.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import type { Context } from '../../../model/context.ts';
import { resolveUserIds } from '../../../model/lookups.ts';
import { findFormerMembers, findNewestGroups } from '../../groups/queries.ts';
import type { ConversationRow } from '../queries/conversations.ts';
import { findMessage } from '../queries/messages.ts';
import { getConversation } from './conversations.ts';
import type { ConversationId, MessageId } from '../events.ts';

/**
 * Other servers know a conversation only by its recipients, which no longer identify a group after someone has joined or left. A reply
 * therefore continues its parent's group if it addresses all current members, and otherwise only former ones. If the parent is deleted or has
 * not arrived, the sender's newest groups are tried.
 * @param mentioned Users on the sender's server, who count as addressed only if they are members.
 */
export async function findContinuedGroup(
  context: Context,
  to: readonly string[],
  mentioned: readonly UserId[],
  inReplyTo: string | undefined,
): Promise<ConversationRow | undefined> {
  // Without a parent, nothing ties a reply to one person to a group.
  if (inReplyTo === undefined && to.length === 1) return undefined;
  const { database } = context.services;
  const addressed = await resolveUserIds(to, context);
  for (const id of await findCandidates(context, inReplyTo)) {
    const conversation = await getConversation(context, { id });
    if (!conversation?.group || !conversation.reachable.every((user) => addressed.includes(user) || mentioned.includes(user))) continue;
    const members = new Set([...conversation.otherIds, ...(await findFormerMembers(database, id))]);
    // A reply to one former member alone is meant for them.
    const isToGroup = addressed.length > 1 || conversation.otherIds.includes(addressed[0]!);
    if (isToGroup && addressed.every((user) => members.has(user))) return conversation;
  }
  return undefined;
}

async function findCandidates(context: Context, inReplyTo: string | undefined): Promise<ConversationId[]> {
  if (inReplyTo === undefined) return findNewestGroups(context.services.database, viewerOf(context));
  const parent = await findMessage(context.services, viewerOf(context), inReplyTo as MessageId);
  return parent ? [parent.conversationId] : [];
}
