import type { Command } from '../../../../actors/decider.ts';
import { newTimedId, type UserId } from '../../../../events/ids.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import type { Context } from '../../../model/context.ts';
import { findUserId, parseUserInput } from '../../../model/lookups.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { fail, toResult, type IdempotentInput, type Result } from '../../../model/result.ts';
import { checkStorable } from '../../../model/storable.ts';
import { parseListId, parseListTitle, type ListId, type ReplyPolicy } from '../events.ts';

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
  const viewerId = viewerOf(context);
  const memberId = await findUserId(input.handle, context);
  if (memberId === undefined) return fail('user-not-found', 'handle');
  if (memberId !== viewerId && !(await isFollowed(memberId, context))) return fail('member-not-followed', 'handle');
  return send(context, input, 'handle', (listId) => ({ type: 'AddToList', listId, memberId }));
}

/** Also removes suspended members. */
export async function removeFromList(context: Context, input: MemberInput): Promise<ListResult> {
  viewerOf(context);
  const memberId = parseUserInput(input.handle, context.services);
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
