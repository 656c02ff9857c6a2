import type { UserId } from '../../../../events/ids.ts';
import { readPage } from '../../../../projections/pages.ts';
import type { List, Page, PageRange } from '../../../../projections/pages.ts';
import { live } from '../../../model/live-schema.ts';
import { conversationStates } from './conversations.ts';
import { messageRows } from './messages.ts';
import type { MessageRow, Reads } from './messages.ts';
import { ownDeliveries } from './rules.ts';

const lists = {
  accepted: defineInboxList('accepted messages', 'true'),
  notifying: defineInboxList('notifying messages', 'delivery.sender <> $3 and not mine.is_request and not mine.muted'),
};

export type InboxFilter = keyof typeof lists;

/** Reads messages across all of the viewer's conversations, newest first. */
export function readInbox({ database, logId }: Reads, viewer: UserId, filter: InboxFilter, range: PageRange): Promise<Page<MessageRow>> {
  return readPage(database, logId, lists[filter], messageRows, range, [viewer]);
}

function defineInboxList(name: string, isWanted: string): List {
  return {
    name,
    schema: live,
    with: `own as materialized (${conversationStates} where mine.user_id = $3),`,
    entries: (condition) => `select * from (select newest.* from own mine cross join lateral (
      select * from ${ownDeliveries} and delivery.sender = any(mine.accepted_senders) and ${isWanted} and ${condition}) newest) inbox where ${condition}`,
  };
}
