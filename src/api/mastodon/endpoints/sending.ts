import { entitiesOf } from '../../../text/entities.ts';
import type { Position } from '../../../events/position.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { findOther } from '../../../network/model/lookups.ts';
import type { Context } from '../../../network/model/context.ts';
import { conversationWith } from '../../../network/messaging/direct-messages/queries/conversations.ts';
import { findMessage } from '../../../network/messaging/direct-messages/queries/messages.ts';
import type { MessageRow } from '../../../network/messaging/direct-messages/queries/messages.ts';
import { messageMutations } from '../../../network/messaging/direct-messages/mutations.ts';
import { posts } from '../../../network/content/posts/resolvers.ts';
import type { PostRow } from '../../../network/model/rows.ts';
import { directStatusOf } from '../entities/direct.ts';
import { conversationAround } from '../messages.ts';
import { present } from '../paging.ts';
import type { Call } from '../route.ts';
import { found, invalid, lacking, notFound } from '../transport/refusal.ts';
import { commandIdOf, write } from '../write.ts';
import { mediaIn } from './media.ts';
import { loadOwnUser } from './profile.ts';
import { normalizeText } from '../../../network/content/posts/typed-text.ts';

/** A status with the visibility `direct`. */
export async function sendDirect(call: Call, typed: string, parent: PostRow | MessageRow | undefined) {
  const { params, context } = call;
  if ((params.text('visibility') ?? 'direct') !== 'direct') throw invalid('An answer to a direct message is direct too.');
  const media = await mediaIn(call);
  if (params.has('poll') || params.has('quoted_status_id')) throw lacking('polls or quotes in direct messages');
  const { handles } = entitiesOf(normalizeText(typed, context));
  const receivers = await (parent && 'sender' in parent ? receiversOfAnswer(handles, parent, context) : mentioned(handles, context));
  // A message stands in no thread, so it says what it is about.
  const text = parent && 'author' in parent ? `${typed}\n\n${posts.Post.url(parent, null, context)}` : typed;
  const { position, isLate } = await write(context, messageMutations.sendMessage, {
    ...receivers,
    text,
    media,
    contentWarning: params.text('spoiler_text')?.trim() || null,
    sensitive: media.length > 0 && params.flag('sensitive') === true,
    inReplyTo: parent?.id,
    commandId: commandIdOf(call),
  });
  return isLate
    ? statusInLog(position!, context)
    : directStatusOf(found(await findMessage(context.services, viewerOf(context), position!)), context);
}

async function mentioned(handles: readonly string[], context: Context) {
  if (handles.length === 0) throw invalid('Mention who shall get this direct message.');
  for (const handle of handles) if (!(await findOther(handle, context))) throw invalid(`There is no @${handle} on this server.`);
  return { to: [...handles] };
}

/** A name in an answer adds nobody. But whom the writer has taken out of the mentions does not get it. */
async function receiversOfAnswer(handles: readonly string[], parent: MessageRow, context: Context) {
  const { id, otherIds } = await conversationAround(parent, context);
  const others = await present(otherIds.map((user) => context.loaders.users.load(user)));
  const to = others.map(({ handle }) => handle).filter((handle) => handles.includes(handle));
  if (handles.length > 0 && to.length === 0) throw invalid('Mention who of this conversation shall get the answer. To others, write anew.');
  return to.length > 0 && to.length < others.length ? { to } : { conversationId: id };
}

async function statusInLog(position: Position, context: Context) {
  const { events, time } = found(await context.services.evidenceLog.commitAt(position));
  const sent = events[position.index];
  if (sent?.type !== 'MessageSent') throw notFound();
  const sender = await loadOwnUser(context);
  const conversation = await conversationWith(context.services.database, sender.id, sent.to);
  const { messageId: id, text, media = [], contentWarning = null, sensitive = false, inReplyTo = null } = sent;
  const content = { text, media, contentWarning, sensitive, inReplyTo, likerIds: [] };
  return directStatusOf({ id, conversationId: conversation.id, position, sender, createdAt: time, ...content }, context, conversation);
}
