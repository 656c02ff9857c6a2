import { limits } from '../../../config/limits.ts';
import { newTimedId, type UserId } from '../../../events/ids.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { sendCommand } from '../../../gateway/send-command.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import type { Context } from '../../model/context.ts';
import { findUserId, resolveUserId } from '../../model/lookups.ts';
import { waitForAtLeast, waitForLogTail } from '../../model/read-your-writes.ts';
import { fail, toFailure, type Failure, type IdempotentInput, type Result } from '../../model/result.ts';
import { checkStorable } from '../../model/values/storable.ts';
import type { ConversationId, MessageId } from '../direct-messages/events.ts';
import { contactStatusOf } from '../direct-messages/policy.ts';
import type { ConversationRow } from '../direct-messages/queries/conversations.ts';
import { getConversation } from '../direct-messages/service/conversations.ts';
import { recordSetting, updateMarkers, type MarkerResult } from '../direct-messages/service/markers.ts';
import { isValidName, type ChangeGroup } from './commands.ts';
import type { GroupRow } from './group-sql.ts';
import { findAdditionFacts, isVoidAddition, type AdditionFacts, findOwner } from './queries.ts';
import { lengthMessage } from '../../model/values/length-message.ts';

export interface GroupInput extends IdempotentInput {
  readonly id: string;
}

type GroupResult = Result<{ readonly conversationId: ConversationId }>;
type Group = ConversationRow & { readonly group: GroupRow };

interface Proposal extends Pick<ChangeGroup, 'change'>, Partial<Pick<ChangeGroup, 'to' | 'text'>> {
  readonly refusal?: Failure | undefined;
}

export async function renameGroup(context: Context, input: GroupInput & { readonly name: string }): Promise<GroupResult> {
  const found = await findGroup(context, input.id);
  if ('error' in found) return found;
  checkStorable(input.name, 'name');
  const text = input.name.replaceAll(/[\s\p{Cc}]+/gu, ' ').trim();
  if (!isValidName(text)) {
    const message = lengthMessage('error.groupNameInvalid', { max: limits.groupNameGraphemesMax, bytes: limits.groupNameBytesMax }, text);
    return { ok: false, error: { code: 'group-name-invalid', message, field: ['name'] } };
  }
  return changeGroup(context, found, { change: { kind: 'rename' }, text }, input);
}

/** Adds all the users or none. */
export async function addGroupMembers(context: Context, input: GroupInput & { readonly handles: readonly string[] }): Promise<GroupResult> {
  const found = await findGroup(context, input.id);
  if ('error' in found) return found;
  if (input.handles.length === 0) throw badUserInput(serverMessage('error.recipientsInvalid', { max: limits.conversationPeopleMax - 1 }));
  if (input.handles.length >= limits.conversationPeopleMax) return fail('group-full', 'handles');
  const userIds = [...new Set(await Promise.all(input.handles.map((handle) => findUserId(handle, context))))];
  if (!userIds.every((id) => id !== undefined)) return fail('user-not-found', 'handles');
  const viewerId = viewerOf(context);
  const facts = await findAdditionFacts(context.services.database, viewerId, found, userIds);
  const change = { kind: 'add', userIds, revision: found.group.revision + 1 } as const;
  const undoesRemoval = facts.removedIds.length > 0 && !(await isGroupOwner(context, found));
  const refusal = undoesRemoval ? fail('not-group-owner', 'handles') : checkAddition(viewerId, userIds, facts);
  return changeGroup(context, found, { change, to: [...facts.seatedIds, ...userIds], refusal }, input);
}

/** The removed user keeps the messages received so far, and gets the line that says who removed them. */
export async function removeGroupMember(context: Context, input: GroupInput & { readonly handle: string }): Promise<GroupResult> {
  const found = await findGroup(context, input.id);
  if ('error' in found) return found;
  const userId = await resolveUserId(input.handle, context);
  if (userId === undefined) return fail('not-in-group', 'handle');
  const notMember = found.otherIds.includes(userId) ? undefined : fail('not-in-group', 'handle');
  const refusal = (await isGroupOwner(context, found)) ? notMember : fail('not-group-owner', 'id');
  return changeGroup(context, found, { change: { kind: 'remove', userId }, refusal }, input);
}

export async function isGroupOwner(context: Context, { id, group, otherIds }: ConversationRow): Promise<boolean> {
  if (group === null || group.hasLeft) return false;
  const viewerId = viewerOf(context);
  return (await findOwner(context.services.database, { id, ...group }, [viewerId, ...otherIds])) === viewerId;
}

export async function leaveGroup(context: Context, input: GroupInput): Promise<GroupResult> {
  const found = await findGroup(context, input.id);
  return 'error' in found ? found : changeGroup(context, found, { change: { kind: 'leave' } }, input);
}

export function allowGroupRejoin(
  context: Context,
  { id, allowed }: { readonly id: string; readonly allowed: boolean },
): Promise<MarkerResult> {
  return updateMarkers(context, id, async (_, { id: conversationId, group }) => {
    if (group === null) return fail('not-a-group');
    if (!group.hasLeft || group.allowsRejoin === allowed) return undefined;
    return recordSetting(context, { type: 'AllowGroupRejoin', conversationId, allowed });
  });
}

async function findGroup(context: Context, id: string): Promise<Group | Failure> {
  viewerOf(context);
  // Someone may have left, or blocked the viewer, a moment ago.
  await waitForLogTail(context.services);
  const found = await getConversation(context, { id });
  if (found === undefined) return fail('conversation-not-found', 'id');
  return found.group ? { ...found, group: found.group } : fail('not-a-group', 'id');
}

/** Blocks between a new member and the other members are not checked, because refusing would reveal them. They still stop delivery. */
function checkAddition(viewerId: UserId, userIds: readonly UserId[], facts: AdditionFacts): Failure | undefined {
  const members = [viewerId, ...facts.seatedIds];
  if (userIds.some((id) => members.includes(id))) return fail('already-in-group', 'handles');
  if (facts.blockedIds.length > 0) return fail('group-member-blocked', 'handles');
  if (facts.unwillingIds.length > 0) return fail('group-rejoin-forbidden', 'handles');
  if (members.length + userIds.length > limits.conversationPeopleMax) return fail('group-full', 'handles');
  return facts.addedCount + userIds.length > limits.groupAdditionsMax ? fail('too-many-group-additions', 'handles') : undefined;
}

/** Waits for the read model, so that the next message goes to the new members. */
async function changeGroup(context: Context, found: Group, proposal: Proposal, input: IdempotentInput): Promise<GroupResult> {
  const { clock, random, database } = context.services;
  const { change, to = found.otherIds, text = '' } = proposal;
  const refusal = found.group.hasLeft ? fail('group-left', 'id') : proposal.refusal;
  const command: ChangeGroup = {
    type: 'ChangeGroup',
    messageId: newTimedId(clock, random) as MessageId,
    conversationId: found.id,
    change,
    text,
    // A refused command is sent too, because only the actor knows whether it is the retry of one that succeeded.
    ...(refusal ? { to: [], standing: 'closed' } : { to, ...contactStatusOf(found) }),
  };
  const reply = await sendCommand(context, command, input.commandId);
  const { commandId } = reply;
  if (!reply.accepted) return refusal && reply.rejection === 'conversation-closed' ? { ...refusal, commandId } : toFailure(reply, 'id');
  await waitForAtLeast(context, ['network'], reply.position);
  if (change.kind === 'add' && (await isVoidAddition(database, reply.messageId ?? command.messageId)))
    return { ...fail('group-members-changed', 'id'), commandId };
  return { ok: true, commandId, position: reply.position, conversationId: found.id };
}
