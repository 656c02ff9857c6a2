import { positionParameter, type Position } from '../../../events/position.ts';
import { normalizeText } from '../../../network/content/posts/input.ts';
import type { MessageRow } from '../../../network/messaging/direct-messages/queries/messages.ts';
import { loadMessageConversation } from '../../../network/messaging/direct-messages/service/conversations.ts';
import { loadMessage, loadOwnMessageFromLog } from '../../../network/messaging/direct-messages/service/read.ts';
import { sendMessage } from '../../../network/messaging/direct-messages/service/write.ts';
import type { Context } from '../../../network/model/context.ts';
import { findOrFetchUserId, resolveUserIds } from '../../../network/model/lookups.ts';
import type { PostRow } from '../../../network/model/rows/post-row.ts';
import { toDirectStatus } from '../entities/direct.ts';
import { awaitNonNull } from '../pagination.ts';
import type { Call } from '../route.ts';
import { orNotFound, invalid, unsupported } from '../transport/errors.ts';
import { deriveCommandId, completeWrite } from '../complete-write.ts';
import { loadOwnUser } from './profile.ts';
import { postUrl } from '../../../network/content/posts/presentation.ts';
import { limits } from '../../../config/limits.ts';
import type { UserRow } from '../../../network/model/rows/user-row.ts';
import { handlesIn, isRemoteHandle } from '../../../text/addresses.ts';
import { isSiteFederating } from '../../../network/instance/members-only/federating.ts';
import type { MediaInput } from '../../../network/instance/media/service/claim.ts';
import { keyOfName } from '../../../network/model/values/resolved-names.ts';
import { resolveNames } from '../../../network/content/posts/mentions.ts';

/** Sends a status with `direct` visibility as a direct message. */
export async function sendDirect(call: Call, input: string, media: readonly MediaInput[], parent: PostRow | MessageRow | undefined) {
  const { params, context } = call;
  if ((params.text('visibility') ?? 'direct') !== 'direct') throw invalid('A reply to a direct message must also be a direct message.');
  if (params.has('poll') || params.has('quoted_status_id')) throw unsupported('polls or quotes in direct messages');
  const handles = await findNames(await normalizeText(input, context), context);
  const recipients = await (parent && 'sender' in parent
    ? resolveReplyRecipients(handles, parent, context)
    : resolveMentionedRecipients(handles, context));
  // A message is not part of a thread, so it links to the post that it replies to.
  const text = parent && 'author' in parent ? `${input}\n\n${parent.remote?.url ?? postUrl(context, parent)}` : input;
  const sending = sendMessage(context, {
    ...recipients,
    text,
    media,
    contentWarning: params.text('spoiler_text')?.trim() || null,
    sensitive: media.length > 0 && params.flag('sensitive') === true,
    inReplyTo: parent,
    commandId: deriveCommandId(call),
  });
  const { position, isLate, messageId } = await completeWrite(context, sending);
  return isLate ? loadStatusFromLog(position!, context) : toDirectStatus(orNotFound(await loadMessage(context, messageId)), context);
}

/** A word with a dot, such as `@example.com`, is a name only if it leads to an account. */
async function findNames(text: string, context: Context): Promise<string[]> {
  const { resolvedNames } = await resolveNames(context, text);
  return handlesIn(text).filter((name) => !name.includes('.') || keyOfName(name, resolvedNames));
}

/** Without federation, `@name@host` is plain text, unless it names a member of the conversation. */
function mentionsAmong(handles: readonly string[], members: readonly UserRow[], { services }: Context): string[] {
  return handles.filter(
    (handle) => !isRemoteHandle(handle) || isSiteFederating(services) || members.some((user) => user.handle === handle),
  );
}

async function resolveMentionedRecipients(named: readonly string[], context: Context) {
  const handles = mentionsAmong(named, [], context);
  if (handles.length === 0) throw invalid('Mention at least one recipient in your direct message.');
  for (const handle of handles.slice(0, limits.conversationPeopleMax))
    if (!(await findOrFetchUserId(handle, context)))
      throw invalid(
        isRemoteHandle(handle)
          ? `Could not find @${handle}. Check the address, or try again later.`
          : `There is no @${handle} on this server.`,
      );
  return { to: [...handles] };
}

/** A mention in a reply adds no recipient, but removing a member's mention leaves that member out. */
async function resolveReplyRecipients(named: readonly string[], parent: MessageRow, context: Context) {
  const { id, otherIds, group } = orNotFound(await loadMessageConversation(context, parent));
  // The use case explains why this is refused.
  if (group?.hasLeft) return { conversationId: id };
  const others = await awaitNonNull(otherIds.map((user) => context.loaders.users.load(user)));
  const handles = mentionsAmong(named, others, context);
  if (handles.length === 0 && BigInt(group?.extendedAt ?? 0) > BigInt(positionParameter(parent.position)))
    throw invalid('Someone has joined this group since that message. Mention the recipients, or reply to a newer message.');
  const [memberIds, namedIds] = [others.map((user) => user.id), await resolveUserIds(handles.slice(0, limits.mentionsMax), context)];
  const to = memberIds.filter((member) => namedIds.includes(member));
  if (handles.length > 0 && to.length === 0)
    throw invalid('Mention at least one member of this conversation. To write to someone else, start a new direct message.');
  return to.length > 0 && to.length < others.length ? { to } : { conversationId: id, shownMembers: memberIds };
}

async function loadStatusFromLog(position: Position, context: Context) {
  const { message, conversation } = orNotFound(await loadOwnMessageFromLog(context, position));
  return toDirectStatus({ ...message, sender: await loadOwnUser(context) }, context, conversation);
}
