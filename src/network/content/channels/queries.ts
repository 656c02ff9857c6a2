import { isInactive, isBlocked, isDeleted } from '../../visibility/accounts-sql.ts';
import { type Queryable, plainArray } from '../../../projections/postgres/database.ts';
import type { UserId, LogId } from '../../../events/ids.ts';
import { type ChannelRow, isChannel } from '../../model/values/channel.ts';
import { live } from '../../model/sql/live-schema.ts';
import { type Position, unpackPosition } from '../../../events/position.ts';
import { type Rows, type PageRange, type Page, readPage } from '../../../projections/pages.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { readPageWithHistory, type ListWithHistory } from '../posts/history-pages.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { isShownInvitation } from '../../visibility/invitations-sql.ts';

const channelColumns = `channels.id, name, description, picture::json, access, posting,
  array(select user_id::text from ${live}.channel_managers where channel_id = channels.id) as "managerIds",
  case when deleted then 'DELETED' when ${isInactive('channels.id')} then 'SUSPENDED' else 'ACTIVE' end as status`;

/** Checks no permissions. */
export async function findChannels(db: Queryable, ids: readonly UserId[]): Promise<Map<UserId, ChannelRow>> {
  const found = await db.query<ChannelRow>({
    name: 'channels',
    text: `select ${channelColumns} from ${live}.channels where id = any($1::uuid[])`,
    values: [plainArray(ids)],
  });
  return new Map(found.map((row) => [row.id, row]));
}

/** Omits deleted channels, whose external id is free again. */
export async function findChannelId(db: Queryable, externalId: string): Promise<UserId | undefined> {
  const text = `select user_id as id from ${live}.external_users where external_id = $1 and ${isChannel('user_id')}`;
  return (await db.query<{ id: UserId }>({ name: 'external channel', text, values: [externalId] }))[0]?.id;
}

/** `listed` has the channels that outsiders can see, and `all` is for staff. */
export type ChannelList = 'listed' | 'all' | 'joined' | 'invited';

/** `$3` is the viewer. */
export const channelListSql: Readonly<Record<ChannelList, string>> = {
  listed: `select id, place from ${live}.channels
    where not deleted and not delisted and access <> 'INVITATION' and ${isBlocked('$3::uuid', 'channels.id')} is not true`,
  all: `select id, place from ${live}.channels where not deleted and ($3::uuid is null or true)`,
  joined: `select followee as id, place from ${live}.follows
    where follower = $3 and ${isChannel('followee')} and ${isDeleted('follows.followee')} is not true`,
  invited: `select channel_id as id, place from ${live}.channel_invitations own where user_id = $3 and ${isShownInvitation('own')} is true`,
};

export interface ListedChannel {
  readonly channel: ChannelRow;
  readonly position: Position;
}

const listedRows: Rows<ChannelRow, ListedChannel> = {
  columns: `page.place, ${channelColumns}`,
  from: `join ${live}.channels on channels.id = page.id`,
  toRow: (logId, { id, name, description, picture, access, posting, status, managerIds, place }) => ({
    channel: { id, name, description, picture, access, posting, status, managerIds },
    position: unpackPosition(logId, place),
  }),
};

export function readChannels(
  db: Queryable,
  logId: LogId,
  list: ChannelList,
  viewer: UserId | null,
  range: PageRange,
): Promise<Page<ListedChannel>> {
  const entries = (condition: string) => `${channelListSql[list]} and ${condition}`;
  return readPage(db, logId, { name: `channels ${list}`, schema: live, entries }, listedRows, range, [viewer]);
}

const ownPosts: ListWithHistory = {
  name: 'own-channel-posts',
  schema: live,
  entries: (condition) =>
    `select place, id as post_id, null::uuid as reposted_by from ${live}.posts where author_id = $3 and in_channel and not history and ${condition}`,
  history: ({ within, orderBy, limit }) =>
    `select id as post_id from ${live}.posts where author_id = $3 and in_channel and history and ${within} order by ${orderBy} limit ${limit}`,
};

export function readOwnChannelPosts(db: Queryable, logId: LogId, author: UserId, range: PageRange): Promise<Page<PostRow>> {
  return readPageWithHistory(db, logId, ownPosts, range, [author]);
}

export interface ChannelEntry {
  readonly channelId: UserId;
  readonly authorId: UserId;
  readonly isDeleted: boolean;
}

/** Also finds a post that was deleted, or whose author is suspended. */
export async function findChannelEntry(db: Queryable, postId: PostId): Promise<ChannelEntry | undefined> {
  const text = `select channel_id as "channelId", owner_id as "authorId", ended is not null as "isDeleted" from ${live}.entries
    where post_id = $1 and not reposted and channel_id is not null and not ${isDeleted('entries.owner_id')}`;
  return (await db.query<ChannelEntry>({ text, values: [postId] }))[0];
}

export async function findDeletedPins(db: Queryable, channelId: UserId): Promise<PostId[]> {
  const text = `select post_id as id from ${live}.pins where user_id = $1
    and not exists (select from ${live}.posts where posts.id = post_id and not ${isDeleted('posts.author_id')})`;
  return (await db.query<{ id: PostId }>({ text, values: [channelId] })).map(({ id }) => id);
}
