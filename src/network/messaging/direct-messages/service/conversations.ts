import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { unpackPosition, type Position } from '../../../../events/position.ts';
import { Edge, toConnection, pageRange, type Connection, type PageArguments } from '../../../../gateway/connections.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import { serverMessage } from '../../../../i18n/server-message.ts';
import type { Page, PageRange } from '../../../../projections/pages.ts';
import type { Context } from '../../../model/context.ts';
import { findOrFetchUserId } from '../../../model/lookups.ts';
import { waitForAtLeast, waitForLogTail, type AtLeast } from '../../../model/read-your-writes.ts';
import type { UserRow } from '../../../model/rows/user-row.ts';
import { countUnread } from '../../inbox/unread.ts';
import { parseConversationId, type ConversationId } from '../events.ts';
import {
  findConversationWith,
  findConversation,
  findConversationId,
  readConversations,
  type ConversationRow,
  type Folder,
} from '../queries/conversations.ts';
import type { MessageRow } from '../queries/messages.ts';

/** Message requests are listed separately from other conversations. */
export interface InboxInput extends AtLeast {
  readonly requests: boolean | null;
}

/** Names a conversation either by its id or by the handles of the other members. */
export interface ConversationSelector {
  readonly id?: string | null | undefined;
  readonly with?: readonly string[] | null | undefined;
  /** If the group of these members has a name, selects another group instead. */
  readonly newGroup?: boolean | null | undefined;
}

export interface ListedConversation extends ConversationRow {
  /** The position of the latest accepted message, by which conversations are ordered. */
  readonly position: Position;
}

export interface Members {
  readonly available: readonly UserRow[];
  /** Suspended and deleted accounts. They receive no messages, but clients must show that the conversation includes them. */
  readonly unavailableIds: readonly UserId[];
}

export interface ReadReceipt {
  readonly user: UserRow;
  /** The number of the last message that the user has read. */
  readonly upTo: string;
}

export async function listConversations(
  context: Context,
  input: InboxInput & PageArguments & { readonly archived?: boolean | null },
): Promise<Connection<ConversationRow>> {
  const { logId } = context.services;
  viewerOf(context);
  await waitForAtLeast(context, ['network'], input.atLeast);
  const listed = input.requests ? 'requests' : 'inbox';
  const page = await pageConversations(context, input.archived ? 'archive' : listed, pageRange(input, 'conversations', logId));
  return toConnection(page, logId, (row) => new Edge('conversations', row.position, row.id, row));
}

/** Like `listConversations`, for callers that paginate by position. */
export async function pageConversations(context: Context, folder: Folder, range: PageRange): Promise<Page<ListedConversation>> {
  const page = await readConversations(context.services, viewerOf(context), folder, range);
  return { ...page, rows: page.rows.map((row) => ({ ...row, position: unpackPosition(context.services.logId, row.place!) })) };
}

export async function countUnreadConversations(context: Context, { requests, atLeast }: InboxInput): Promise<number> {
  const viewerId = viewerOf(context);
  await waitForAtLeast(context, ['network'], atLeast);
  return countUnread(context.services, viewerId, requests ?? false);
}

/**
 * Undefined if the id or one of the handles is unknown. By handles, it also finds a conversation that has no messages yet.
 * @throws BAD_USER_INPUT
 */
export async function getConversation(context: Context, input: ConversationSelector & AtLeast): Promise<ConversationRow | undefined> {
  const { id, with: handles } = input;
  viewerOf(context);
  await waitForAtLeast(context, ['network'], input.atLeast);
  if (id != null && handles == null) return findById(context, id);
  if (handles != null && id == null) return findByHandles(context, handles, input.newGroup ?? false);
  throw badUserInput('Specify either the id of a conversation or the handles of the other participants.');
}

/** Reads one of the viewer's conversations without waiting for the read model. */
export function loadConversation(context: Context, id: ConversationId): Promise<ConversationRow | undefined> {
  return findConversation(context.services.database, viewerOf(context), id);
}

/** Reads each conversation only once per request. */
export function loadMessageConversation(context: Context, { conversationId }: MessageRow): Promise<ConversationRow | undefined> {
  return context.loaders.once(`conversation ${conversationId}`, () => loadConversation(context, conversationId));
}

/** Finds one of the viewer's conversations by the first hexadecimal digits of its id. */
export function expandConversationId(context: Context, prefix: string): Promise<ConversationId | undefined> {
  return findConversationId(context.services.database, viewerOf(context), prefix);
}

export async function loadMembers({ loaders }: Context, ids: readonly UserId[]): Promise<Members> {
  const users = await Promise.all(ids.map((id) => loaders.users.load(id)));
  return { available: users.filter((user) => user !== null), unavailableIds: ids.filter((_, index) => users[index] === null) };
}

export async function listReadReceipts({ loaders, services }: Context, { readReceipts }: ConversationRow): Promise<ReadReceipt[]> {
  const users = await Promise.all(readReceipts.map(({ userId }) => loaders.users.load(userId)));
  return readReceipts.flatMap(({ place }, index) =>
    users[index] ? { user: users[index], upTo: services.numericIds.formatPlace(place) } : [],
  );
}

async function findById(context: Context, text: string): Promise<ConversationRow | undefined> {
  const id = parseConversationId(text);
  if (id === undefined) return undefined;
  const load = () => loadConversation(context, id);
  // Its first message may have been sent a moment ago.
  return (await load()) ?? waitForLogTail(context.services).then(load);
}

async function findByHandles(context: Context, handles: readonly string[], newGroup: boolean): Promise<ConversationRow | undefined> {
  const viewerId = viewerOf(context);
  const found =
    handles.length > limits.conversationPeopleMax ? [] : await Promise.all(handles.map((handle) => findOrFetchUserId(handle, context)));
  if (!found.every((other) => other !== undefined)) return undefined;
  const others = [...new Set(found)].filter((other) => other !== viewerId);
  if (others.length === 0 || others.length >= limits.conversationPeopleMax)
    throw badUserInput(serverMessage('error.recipientsInvalid', { max: limits.conversationPeopleMax - 1 }));
  return findConversationWith(context.services.database, viewerId, others, newGroup);
}
