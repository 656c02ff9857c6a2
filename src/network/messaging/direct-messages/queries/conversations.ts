import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { readPage, type List, type Page, type PageRange } from '../../../../projections/pages.ts';
import { plainArray, type Queryable } from '../../../../projections/postgres/database.ts';
import { isBlocked } from '../../../visibility/accounts-sql.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { hasChosen } from '../../../identity/privacy/table.ts';
import { joinMembership, type GroupRow } from '../../groups/group-sql.ts';
import { resolveConversationId } from '../../groups/queries.ts';
import { inboxWithMarks, isArchived, isMuted, isShown, joinMarks } from '../../inbox/states.ts';
import type { ConversationId } from '../events.ts';
import type { Reads } from './messages.ts';
import { ownDeliveries } from './rules.ts';

/** A conversation from one member's point of view. */
export interface ConversationRow {
  readonly id: ConversationId;
  /** Null for a one-to-one conversation, and before the first message. */
  readonly group: GroupRow | null;
  /** Includes suspended accounts, and deleted ones unless the membership has changed. */
  readonly otherIds: readonly UserId[];
  /** The other members who would receive a message. */
  readonly reachable: readonly UserId[];
  /** The members who have written in it and whose messages the viewer accepts (see `rules.ts`). */
  readonly acceptedSenderIds: readonly UserId[];
  /** The log position of the latest accepted message. */
  readonly place: string | null;
  readonly hasBegun: boolean;
  readonly unread: number;
  readonly isRequest: boolean;
  readonly muted: boolean;
  readonly archived: boolean;
  readonly readReceipts: readonly { readonly userId: UserId; readonly place: string }[];
}

/** Sending a message marks all earlier ones as read. `source` is SQL for rows shaped like `conversations`. */
const selectStates = (source: string) => `
  select mine.user_id, mine.id, membership.*, nullif(inbox.place, 0) as place, coalesce(inbox.accepted_senders, '{}') as accepted_senders,
    inbox.is_request is true as is_request, greatest(marks.read, inbox.own, 0) as read, ${isMuted('inbox')} as muted, ${isArchived} as archived
  from ${source} mine ${joinMembership} ${joinMarks('mine')}
  left join lateral (select * from ${live}.inbox where (user_id, id) = (mine.user_id, mine.id) offset 0) inbox on true`;

const conversationStates = selectStates(`${live}.conversations`);

const isReachable = `not mine.has_left and person.id <> mine.user_id and not ${isBlocked('mine.user_id', 'person.id')}`;

/** Expects a `conversationStates` row aliased as `mine`. */
const columns = `mine.id, mine.place, mine.muted, mine.is_request as "isRequest", mine.accepted_senders::text[] as "acceptedSenderIds",
  mine.archived, mine.details as "group", array_remove(mine.people, mine.user_id::text) as "otherIds",
  array(select person.id::text from unnest(mine.people::uuid[]) person (id) where ${isReachable}) as reachable,
  exists (select from ${live}.conversations where conversations.id = mine.id) as "hasBegun",
  (select count(*)::int from (
    select from ${ownDeliveries} and delivery.place > mine.read and delivery.sender = any(mine.accepted_senders) limit ${limits.unreadMessagesMax}) counted) as unread,
  (select coalesce(json_agg(json_build_object('userId', person.id, 'place', shown::text)), '[]')
    from unnest(mine.people::uuid[]) person (id) join starling.conversation_marks marks on (marks.user_id, marks.conversation) = (person.id, mine.id)
    where shown >= mine.since and ${isReachable}
      and not ${hasChosen('person.id', 'hidesReadMarks')} and not ${hasChosen('mine.user_id', 'hidesReadMarks')}) as "readReceipts"`;

const folders = {
  inbox: `is_listed and not is_request and ${isShown}`,
  requests: `is_listed and is_request and ${isShown}`,
  archive: 'not is_listed and inbox.archived is not null and place > 0',
};

export type Folder = keyof typeof folders;

export function readConversations(
  { database, logId }: Reads,
  viewer: UserId,
  folder: Folder,
  range: PageRange,
): Promise<Page<ConversationRow>> {
  const list: List = {
    name: `conversations in ${folder}`,
    schema: live,
    entries: (condition) => `select id from ${inboxWithMarks}
      where user_id = $3 and ${folders[folder]} and ${condition}`,
  };
  const from = `listed cross join lateral (${conversationStates} where mine.user_id = $3 and mine.id = listed.id offset 0) mine`;
  return readPage<ConversationRow, ConversationRow>(database, logId, list, { columns, from, toRow: (_, row) => row }, range, [viewer]);
}

/** Returns undefined unless the viewer is or was a member. */
export async function findConversation(database: Queryable, viewer: UserId, id: ConversationId): Promise<ConversationRow | undefined> {
  const [found] = await database.query<ConversationRow>({
    name: 'conversation',
    text: `select ${columns} from (${conversationStates} where mine.user_id = $1 and mine.id = $2) mine`,
    values: [viewer, id],
  });
  return found;
}

/** Also works before the first message has been sent. */
export async function findConversationWith(
  database: Queryable,
  viewer: UserId,
  others: readonly UserId[],
  newGroup = false,
): Promise<ConversationRow> {
  const members = [viewer, ...others];
  const [found] = await database.query<ConversationRow>({
    name: 'conversation with',
    text: `select ${columns} from (${selectStates('(select $1::uuid as user_id, $2::uuid as id, $3::text[] as people)')}) mine`,
    values: [viewer, await resolveConversationId(database, members, newGroup), plainArray(members)],
  });
  return found!;
}

export async function findConversationId(database: Queryable, viewer: UserId, hexPrefix: string): Promise<ConversationId | undefined> {
  const [found] = await database.query<{ id: ConversationId }>({
    name: 'conversation-at',
    text: `select id from ${live}.conversations where user_id = $1 and id between $2 and $3`,
    values: [viewer, hexPrefix.padEnd(32, '0'), hexPrefix.padEnd(32, 'f')],
  });
  return found?.id;
}
