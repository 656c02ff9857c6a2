import type { Command } from '../../../../actors/decider.ts';
import { limits } from '../../../../config/limits.ts';
import { newTimedId, type UserId } from '../../../../events/ids.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import type { Context } from '../../../model/context.ts';
import { findUserId, resolveUserId } from '../../../model/lookups.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { fail, toResult, type IdempotentInput, type Result } from '../../../model/result.ts';
import { checkStorable } from '../../../model/values/storable.ts';
import { parseListId, parseListTitle, type ListId, type ReplyPolicy } from '../events.ts';
import { countOtherMembers } from '../queries.ts';

interface ListInput extends IdempotentInput {
  readonly id: string;
}

export interface MemberInput extends ListInput {
  readonly handle: string;
}

interface NewList extends IdempotentInput {
  readonly title: string;
  readonly replyPolicy?: ReplyPolicy | undefined;
}

export type ListResult = Result<{ readonly listId: ListId }>;

export function createList(context: Context, { replyPolicy, ...input }: NewList): Promise<ListResult> {
  const id = newTimedId(context.services.clock, context.services.random);
  return sendTitled(context, { ...input, id }, (listId, title) => ({
    type: 'CreateList',
    listId,
    title,
    ...(replyPolicy && { replyPolicy }),
  }));
}

export function renameList(context: Context, input: ListInput & { readonly title: string }): Promise<ListResult> {
  return sendTitled(context, input, (listId, title) => ({ type: 'RenameList', listId, title }));
}

export function setListReplyPolicy(context: Context, input: ListInput & { readonly replyPolicy: ReplyPolicy }): Promise<ListResult> {
  return send(context, input, 'id', (listId) => ({ type: 'SetListReplyPolicy', listId, replyPolicy: input.replyPolicy }));
}

export function deleteList(context: Context, input: ListInput): Promise<ListResult> {
  return send(context, input, 'id', (listId) => ({ type: 'DeleteList', listId }));
}

export async function addToList(context: Context, input: MemberInput): Promise<ListResult> {
  const found = await findNewMember(context, input.handle);
  return found.ok ? send(context, input, 'handle', (listId) => ({ type: 'AddToList', listId, memberId: found.memberId })) : found;
}

/** Checks all the users first, so that one who cannot be added leaves the list unchanged. */
export async function addAllToList(context: Context, listId: ListId, handles: readonly string[]): Promise<Result> {
  const memberIds = new Set<UserId>();
  for (const handle of handles) {
    const found = await findNewMember(context, handle);
    if (!found.ok) return found;
    memberIds.add(found.memberId);
  }
  const others = await countOtherMembers(context.services.database, viewerOf(context), listId, [...memberIds]);
  if (others + memberIds.size > limits.listMembersMax) return fail('too-many-list-members', 'handle');
  let result: Result = { ok: true };
  for (const memberId of memberIds)
    if (result.ok) result = await send(context, { id: listId }, 'handle', () => ({ type: 'AddToList', listId, memberId }));
  return result;
}

async function findNewMember(context: Context, handle: string): Promise<Result<{ readonly memberId: UserId }>> {
  const viewerId = viewerOf(context);
  const memberId = await findUserId(handle, context);
  if (memberId === undefined) return fail('user-not-found', 'handle');
  return memberId === viewerId || (await isFollowed(memberId, context)) ? { ok: true, memberId } : fail('member-not-followed', 'handle');
}

/** Also removes suspended members. */
export async function removeFromList(context: Context, input: MemberInput): Promise<ListResult> {
  viewerOf(context);
  const memberId = await resolveUserId(input.handle, context);
  if (memberId === undefined) return fail('user-not-found', 'handle');
  return send(context, input, 'handle', (listId) => ({ type: 'RemoveFromList', listId, memberId }));
}

/** The actor cannot distinguish a follow from a pending request, or from a follow that the other user has removed. */
async function isFollowed(other: UserId, { loaders, services }: Context): Promise<boolean> {
  await waitForLogTail(services);
  return (await loaders.relations.clear(other).load(other)).follows;
}

async function sendTitled(
  context: Context,
  input: ListInput & { readonly title: string },
  commandFor: (id: ListId, title: string) => Command,
): Promise<ListResult> {
  viewerOf(context);
  checkStorable(input.title, 'title');
  const title = parseListTitle(input.title);
  return title === undefined ? fail('title-invalid', 'title') : send(context, input, 'title', (listId) => commandFor(listId, title));
}

async function send(context: Context, input: ListInput, field: string, commandFor: (id: ListId) => Command): Promise<ListResult> {
  viewerOf(context);
  const listId = parseListId(input.id);
  if (listId === undefined) return fail('list-not-found', 'id');
  const reply = await sendCommand(context, commandFor(listId), input.commandId);
  if (reply.accepted) return toResult(reply, field, { listId: reply.listId ?? listId });
  return toResult(reply, reply.rejection === 'list-not-found' ? 'id' : field, { listId });
}
