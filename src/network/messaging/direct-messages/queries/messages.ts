import type { LogId, UserId } from '../../../../events/ids.ts';
import { positionParameter, unpackPosition, type Position } from '../../../../events/position.ts';
import { readPages, type List, type Page, type PageRange, type Rows } from '../../../../projections/pages.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import { isBlocked } from '../../../visibility/accounts-sql.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { Image } from '../../../model/values/image.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { userColumns, userRow, type UserColumns, type UserRow } from '../../../model/rows/user-row.ts';
import { describeChange, type ChangeRow } from '../../groups/change.ts';
import { changeColumn } from '../../groups/group-sql.ts';
import { messageTime, type ConversationId, type MessageId } from '../events.ts';
import { isReadable, wasDelivered } from './rules.ts';
import type { RemoteContent } from '../../../model/values/remote.ts';

export interface Reads {
  readonly database: Queryable;
  readonly logId: LogId;
}

export interface MessageRow {
  readonly id: MessageId;
  readonly conversationId: ConversationId;
  readonly position: Position;
  readonly sender: UserRow;
  readonly createdAt: number;
  readonly text: string;
  readonly media: readonly Image[];
  readonly contentWarning: string | null;
  readonly sensitive: boolean;
  readonly inReplyTo: MessageId | PostId | null;
  readonly remote: RemoteContent | null;
  /** If this is set, `text` describes it. */
  readonly change: ChangeRow | null;
  /** The members who liked it, except those whom the viewer cannot see. */
  readonly likerIds: readonly UserId[];
}

type Columns = UserColumns & { readonly place: string; readonly message: Omit<MessageRow, 'position' | 'sender'> };

export const messageRows: Rows<Columns, MessageRow> = {
  columns: `delivery.place, ${userColumns}, json_build_object(
    'id', messages.id, 'conversationId', delivery.conversation, 'createdAt', sent_at, 'text', messages.text, 'media', messages.media::json,
    'contentWarning', messages.content_warning, 'sensitive', messages.sensitive, 'inReplyTo', messages.in_reply_to,
    'change', ${changeColumn}, 'remote', messages.remote::json,
    'likerIds', array(select liked.user_id from ${live}.message_likes liked
      where liked.message_id = messages.id and not ${isBlocked('delivery.user_id', 'liked.user_id')} order by liked.place)) as message`,
  from: `delivery join ${live}.messages on messages.id = delivery.message_id join ${live}.users on users.id = delivery.sender`,
  toRow: (logId, found) => ({
    ...found.message,
    ...(found.message.change && { text: describeChange(found.message.change) }),
    createdAt: messageTime(found.message.id, found.message.createdAt),
    position: unpackPosition(logId, found.place),
    sender: userRow(found),
  }),
};

const list: List = {
  name: 'messages',
  schema: live,
  entries: (condition) =>
    `select * from ${live}.deliveries delivery where user_id = $4 and conversation = owner.id and ${isReadable} and ${condition}`,
};

export function readMessages(
  { database, logId }: Reads,
  viewer: UserId,
  conversations: readonly ConversationId[],
  range: PageRange,
): Promise<Page<MessageRow>[]> {
  return readPages(database, logId, list, messageRows, range, conversations, [viewer]);
}

/** Returns undefined unless the viewer may read the message. */
export async function findMessage(
  { database, logId }: Reads,
  viewer: UserId,
  wanted: MessageId | Position,
): Promise<MessageRow | undefined> {
  const [column, value] = typeof wanted === 'string' ? ['id', wanted] : ['place', positionParameter(wanted)];
  const [found] = await database.query<Columns>({
    name: `message by ${column}`,
    text: `select ${messageRows.columns} from ${live}.deliveries ${messageRows.from} where delivery.user_id = $1 and messages.${column} = $2 and ${isReadable}`,
    values: [viewer, value],
  });
  return found && messageRows.toRow(logId, found);
}

export interface SentMessage {
  readonly sender: UserId;
  readonly place: string;
}

/** New members see the group's name without having received its message. */
const wasNameSeen = `exists (select from ${live}.group_members step
  where (step.conversation, step.user_id) = (mine.id, mine.user_id) and step.is_member and sent.id = (select id from ${live}.group_changes
    where conversation = mine.id and kind = 'rename' and place < step.place order by place desc limit 1))`;

/** So do members whom the message missed, for example because its sender has blocked them. */
const wasMember = `coalesce(
  (select is_member from ${live}.group_members
    where (conversation, user_id) = (mine.id, mine.user_id) and place < sent.place order by place desc limit 1),
  (select mine.user_id::text = any(founders) from ${live}.conversation_groups where id = mine.id))`;

/**
 * Finds a message or a group name that the viewer could once read, even if it was deleted or is hidden by a block. It does not find the
 * lines about joining and leaving, which have no content to report or delete.
 */
export async function findSentMessage(database: Queryable, viewer: UserId, id: MessageId): Promise<SentMessage | undefined> {
  const [found] = await database.query<SentMessage>({
    text: `select sender, sent.place from ${live}.sent_messages sent join ${live}.conversations mine on mine.id = sent.conversation
      left join ${live}.group_changes change on change.id = sent.id
      where mine.user_id = $1 and sent.id = $2
        and case when change.id is null then ${wasDelivered} else change.kind = 'rename' and (${wasNameSeen} or ${wasMember}) end`,
    values: [viewer, id],
  });
  return found;
}
