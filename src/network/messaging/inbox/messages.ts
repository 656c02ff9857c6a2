import type { UserId } from '../../../events/ids.ts';
import { readPage, type List, type Page, type PageRange, type RangeSql } from '../../../projections/pages.ts';
import { live } from '../../model/sql/live-schema.ts';
import { messageRows, type MessageRow, type Reads } from '../direct-messages/queries/messages.ts';
import { ownDeliveries } from '../direct-messages/queries/rules.ts';
import { inboxWithMarks, isMuted, joinMarks } from './states.ts';

/** SQL for the part that a row of `inbox` contributes to a list. */
interface Filter {
  /** The positions of its first and last message in the list, or null if it has none. */
  readonly first: string;
  readonly last: string;
  readonly senders: string;
  readonly isWanted: string;
}

const filters = {
  accepted: { first: 'first_place', last: 'place', senders: 'accepted_senders', isWanted: 'true' },
  notifying: {
    first: 'first_notifying',
    last: 'last_notifying',
    senders: 'array_remove(accepted_senders, user_id)',
    isWanted: `not ${isMuted('inbox')} and not is_request`,
  },
} satisfies Record<string, Filter>;

export type InboxFilter = keyof typeof filters;

/** How many deliveries `fromDeliveries` examines for each row of the page before it gives up. */
const deliveriesPerRowMax = 3;

/** Reads messages across all of the viewer's conversations, newest first. The page reports further pages only in the direction of reading. */
export function readInbox({ database, logId }: Reads, viewer: UserId, filter: InboxFilter, range: PageRange): Promise<Page<MessageRow>> {
  const isNewest = range.take === 'first' && !range.after;
  const select = isNewest ? fromConversations : fromDeliveries;
  const list: List = {
    name: `${isNewest ? 'newest ' : ''}${filter} messages`,
    schema: live,
    page: (sql) => select(filters[filter], sql),
  };
  return readPage(database, logId, list, messageRows, range, [viewer]);
}

/**
 * A page of n messages can only come from the conversations that span its cursor, and the n nearest ones that lie wholly beyond it.
 * Conversations that are not in the list cost nothing.
 */
function fromConversations({ first, last, senders, isWanted }: Filter, { order, limit, condition }: RangeSql): string {
  const conversations = (side: string, by: string) => `select user_id, id, ${senders} as senders
    from (select * from ${live}.inbox where user_id = $3 and ${first} < $1 and ${last} > $2 and ${side} order by ${by} offset 0) inbox
    ${joinMarks('inbox')} where ${isWanted} order by ${by}`;
  const [spanning, beyond] =
    order === 'desc'
      ? [conversations(`${last} >= $1`, last), conversations(`${last} < $1`, `${last} desc`)]
      : [conversations(`${first} <= $2`, last), conversations(`${first} > $2`, first)];
  // With `= any`, PostgreSQL could use the index by sender, and sort all the messages of a conversation.
  return `select nearest.* from ((${spanning}) union all (${beyond} limit ${limit})) mine
    cross join lateral (select * from ${ownDeliveries} and array[delivery.sender] <@ mine.senders and ${condition}) nearest where ${condition}`;
}

/** Many conversations can span a cursor, so this reads the deliveries next to it, unless too few of them are in the list. */
function fromDeliveries(filter: Filter, range: RangeSql): string {
  const { order, limit, condition } = range;
  const examinedMax = limit * deliveriesPerRowMax;
  return `with examined as not materialized (
      select * from ${live}.deliveries where user_id = $3 and place > 0 and place < $1 and place > $2 order by place ${order} limit ${examinedMax}),
    found as (select * from examined where not is_quiet and (select examined.sender = any(${filter.senders}) and ${filter.isWanted}
      from ${inboxWithMarks} where (user_id, id) = ($3, examined.conversation)) and ${condition}),
    is_complete as (select (select count(*) from found) = ${limit} or (select count(*) from examined) < ${examinedMax})
    select * from found where (table is_complete)
    union all select * from (${fromConversations(filter, range)}) fallback where not (table is_complete)`;
}
