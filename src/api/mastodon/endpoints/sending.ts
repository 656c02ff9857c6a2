import type { Position } from '../../../events/position.ts';
import { normalizeText } from '../../../network/content/posts/input.ts';
import type { MessageRow } from '../../../network/messaging/direct-messages/queries/messages.ts';
import { loadConversationOf } from '../../../network/messaging/direct-messages/service/conversations.ts';
import { loadMessage, loadOwnMessageFromLog } from '../../../network/messaging/direct-messages/service/read.ts';
import { sendMessage } from '../../../network/messaging/direct-messages/service/write.ts';
import type { Context } from '../../../network/model/context.ts';
import { findUserId } from '../../../network/model/lookups.ts';
import type { PostRow } from '../../../network/model/post-row.ts';
import { entitiesOf } from '../../../text/entities.ts';
import { directStatusOf } from '../entities/direct.ts';
import { present } from '../paging.ts';
import type { Call } from '../route.ts';
import { found, invalid, lacking } from '../transport/refusal.ts';
import { commandIdOf, commit } from '../commit.ts';
import { mediaIn } from './media.ts';
import { loadOwnUser } from './profile.ts';
import { postUrl } from '../../../network/content/posts/presentation.ts';

/** A status with the visibility `direct`. */
export async function sendDirect(call: Call, typed: string, parent: PostRow | MessageRow | undefined) {
  const { params, context } = call;
  if ((params.text('visibility') ?? 'direct') !== 'direct') throw invalid('An answer to a direct message is direct too.');
  const media = await mediaIn(call);
  if (params.has('poll') || params.has('quoted_status_id')) throw lacking('polls or quotes in direct messages');
  const { handles } = entitiesOf(normalizeText(typed, context));
  const recipients = await (parent && 'sender' in parent ? recipientsOfReply(handles, parent, context) : mentioned(handles, context));
  // A message is not part of a thread, so it links to the post that it replies to.
  const text = parent && 'author' in parent ? `${typed}\n\n${postUrl(context, parent)}` : typed;
  const sending = sendMessage(context, {
    ...recipients,
    text,
    media,
    contentWarning: params.text('spoiler_text')?.trim() || null,
    sensitive: media.length > 0 && params.flag('sensitive') === true,
    inReplyTo: parent,
    commandId: commandIdOf(call),
  });
  const { position, isLate, messageId } = await commit(context, sending);
  return isLate ? statusInLog(position!, context) : directStatusOf(found(await loadMessage(context, messageId)), context);
}

async function mentioned(handles: readonly string[], context: Context) {
  if (handles.length === 0) throw invalid('Mention who shall get this direct message.');
  for (const handle of handles) if (!(await findUserId(handle, context))) throw invalid(`There is no @${handle} on this server.`);
  return { to: [...handles] };
}

/** A mention in a reply adds no recipient, but removing a member's mention leaves that member out. */
async function recipientsOfReply(handles: readonly string[], parent: MessageRow, context: Context) {
  const { id, otherIds } = found(await loadConversationOf(context, parent));
  const others = await present(otherIds.map((user) => context.loaders.users.load(user)));
  const to = others.map(({ handle }) => handle).filter((handle) => handles.includes(handle));
  if (handles.length > 0 && to.length === 0) throw invalid('Mention who of this conversation shall get the answer. To others, write anew.');
  return to.length > 0 && to.length < others.length ? { to } : { conversationId: id };
}

async function statusInLog(position: Position, context: Context) {
  const { message, conversation } = found(await loadOwnMessageFromLog(context, position));
  return directStatusOf({ ...message, sender: await loadOwnUser(context) }, context, conversation);
}
