import type { UserId } from '../../../../events/ids.ts';
import { readPage } from '../../../../projections/pages.ts';
import type { List, Page, PageRange } from '../../../../projections/pages.ts';
import { plainArray } from '../../../../projections/postgres/database.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import { doesFollow, isBlocked } from '../../../visibility/accounts-sql.ts';
import { live } from '../../../model/live-schema.ts';
import { hasChosen } from '../../../identity/privacy/table.ts';
import { isMuted, selectArchiveMarker } from '../../conversation-settings/queries.ts';
import { conversationIdOf } from '../events.ts';
import type { ConversationId } from '../events.ts';
import type { Reads } from './messages.ts';
import { ownDeliveries, latestAcceptedMessages } from './rules.ts';

/** A conversation from one member's point of view. */
export interface ConversationRow {
  readonly id: ConversationId;
  /** Includes suspended and deleted accounts. */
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
  readonly readReceipts: readonly { readonly userId: UserId; readonly place: string }[];
}

const unreadMax = 100;

/**
 * Sending a message marks all earlier ones as read. `source` is SQL for rows shaped like `conversations`. The result column `accepted_senders` lists
 * the accepted senders, most recent first. `marks.archived` and `marks.muted` are set only in legacy rows.
 */
const selectStates = (source: string) => `
  select mine.user_id, mine.id, mine.people, activity.*, greatest(marks.read, activity.own, 0) as read,
    coalesce(marker.place, marks.archived) as archived, marks.muted is true or ${isMuted('mine.user_id, mine.id')} as muted
  from ${source} mine
  left join starling.conversation_marks marks on (marks.user_id, marks.conversation) = (mine.user_id, mine.id)
  left join lateral (${selectArchiveMarker('mine.user_id, mine.id')}) marker on true
  cross join lateral (
    select max(latest.place) as place, max(latest.place) filter (where person.id = mine.user_id) as own,
      coalesce(array_agg(person.id order by latest.place desc), '{}') as accepted_senders,
      coalesce(not bool_or(person.id = mine.user_id or ${doesFollow('mine.user_id', 'person.id')}), false) as is_request
    from ${latestAcceptedMessages}) activity`;

export const conversationStates = selectStates(`${live}.conversations`);

/** Only each sender's newest request is listed, so that one sender cannot flood the list. */
const listed = (viewer: string, requests: boolean) => `
  select ${requests ? 'distinct on (accepted_senders[1])' : ''} * from (${conversationStates} where mine.user_id = ${viewer}) states
  where is_request = ${requests} and place > coalesce(archived, 0) and not (muted and archived is not null)
  ${requests ? 'order by accepted_senders[1], place desc' : ''}`;

const isReachable = `person.id <> mine.user_id and not ${isBlocked('mine.user_id', 'person.id')}`;

/** Expects a `conversationStates` row aliased as `mine`. */
const columns = `mine.id, mine.place, mine.muted, mine.is_request as "isRequest", mine.accepted_senders::text[] as "acceptedSenderIds",
  array_remove(mine.people, mine.user_id::text) as "otherIds",
  array(select person.id::text from unnest(mine.people::uuid[]) person (id) where ${isReachable}) as reachable,
  exists (select from ${live}.conversations where conversations.id = mine.id) as "hasBegun",
  (select count(*)::int from (
    select from ${ownDeliveries} and delivery.place > mine.read and delivery.sender = any(mine.accepted_senders) limit ${unreadMax}) counted) as unread,
  (select coalesce(json_agg(json_build_object('userId', person.id, 'place', shown::text)), '[]')
    from unnest(mine.people::uuid[]) person (id) join starling.conversation_marks marks on (marks.user_id, marks.conversation) = (person.id, mine.id)
    where shown is not null and ${isReachable}
      and not ${hasChosen('person.id', 'hidesReadMarks')} and not ${hasChosen('mine.user_id', 'hidesReadMarks')}) as "readReceipts"`;

export function readConversations(
  { database, logId }: Reads,
  viewer: UserId,
  requests: boolean,
  range: PageRange,
): Promise<Page<ConversationRow>> {
  const list: List = {
    name: requests ? 'message requests' : 'conversations',
    schema: live,
    with: `listed as materialized (${listed('$3', requests)}),`,
    entries: (condition) => `select * from listed where ${condition}`,
  };
  return readPage<ConversationRow, ConversationRow>(database, logId, list, { columns, from: 'mine', toRow: (_, row) => row }, range, [
    viewer,
  ]);
}

export async function countUnread(database: Queryable, viewer: UserId, requests: boolean): Promise<number> {
  const [found] = await database.query<{ count: number }>({
    name: `unread conversations ${requests}`,
    text: `select least(count(*), ${unreadMax})::int as count from (${listed('$1', requests)}) listed where place > read and not muted`,
    values: [viewer],
  });
  return found!.count;
}

/** Returns undefined unless the viewer is a member. */
export async function findConversation(database: Queryable, viewer: UserId, id: ConversationId): Promise<ConversationRow | undefined> {
  const [found] = await database.query<ConversationRow>({
    name: 'conversation',
    text: `select ${columns} from (${conversationStates} where mine.user_id = $1 and mine.id = $2) mine`,
    values: [viewer, id],
  });
  return found;
}

/** Also works before the first message has been sent. */
export async function findConversationWith(database: Queryable, viewer: UserId, others: readonly UserId[]): Promise<ConversationRow> {
  const members = [viewer, ...others];
  const [found] = await database.query<ConversationRow>({
    name: 'conversation with',
    text: `select ${columns} from (${selectStates('(select $1::uuid as user_id, $2::uuid as id, $3::text[] as people)')}) mine`,
    values: [viewer, conversationIdOf(members), plainArray(members)],
  });
  return found!;
}

export async function findConversationId(database: Queryable, viewer: UserId, hexPrefix: string): Promise<ConversationId | undefined> {
  const [found] = await database.query<{ id: ConversationId }>({
    name: 'conversation-at',
    text: `select id from ${live}.conversations where user_id = $1 and starts_with(replace(id::text, '-', ''), $2)`,
    values: [viewer, hexPrefix],
  });
  return found?.id;
}
