import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { SetsByKey } from '../../../../platform/collections/large-collections.ts';
import { plainArray } from '../../../../projections/postgres/database.ts';
import { externalIdSql } from '../../../content/posts/tables.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { isAuthorsHistory, isChannelsHistory, isOnAuthorsTimeline, isOnChannelsTimeline } from '../../../visibility/timelines-sql.ts';
import type { MigrationServices } from '../batch.ts';
import { findRowEntries, type RowEntry } from '../ledger/rows.ts';

// These queries include removed posts, which may return.

export interface StoredPost {
  readonly postId: PostId;
  readonly authorId: UserId;
  readonly channelId: UserId | null;
  readonly externalId: string | null;
  readonly isRestricted: boolean;
}

const columns = `id as "postId", author_id as "authorId", channel_id as "channelId", ${externalIdSql} as "externalId", closed as "isRestricted"`;

/** Each of `parts` selects what one index has. */
const selectPosts = (condition: string, parts: readonly string[] = ['true']): string =>
  [
    ...parts.map((part) => `select ${columns} from ${live}.posts where ${part} and ${condition}`),
    `select ${columns} from ${live}.hidden_posts posts where ${condition}`,
  ].join(' union all ');

const commitOf = (place: string): string => `${place} / ${limits.eventsPerCommitMax}`;

const selectLock = `select max(place) as place from ${live}.locks where user_id = owner.id and ended is null`;

const outsideChannels = [isOnAuthorsTimeline, isAuthorsHistory];

/** A user's posts that anyone can read, except those whose rows say so. */
export async function findPublicPosts(services: MigrationServices, userId: UserId): Promise<StoredPost[]> {
  const posts = await services.database.query<StoredPost>({
    text: selectPosts('author_id = $1 and not closed', outsideChannels),
    values: [userId],
  });
  const entries = await findEntries(services, posts);
  return posts.filter((post) => !entries.get(post)?.statesAudience);
}

/** Like `findPublicPosts`, for the posts that private users wrote before their accounts became private. */
export async function findPostsBeforeLock(services: MigrationServices, userIds: readonly UserId[]): Promise<StoredPost[]> {
  if (userIds.length === 0) return [];
  const select = selectPosts('author_id = owner.id and place < lock.place and not closed', outsideChannels);
  const posts = await services.database.query<StoredPost>({
    text: `select found.* from unnest($1::uuid[]) as owner (id), lateral (${selectLock}) lock, lateral (${select}) found`,
    values: [plainArray(userIds)],
  });
  const entries = await findEntries(services, posts);
  return posts.filter((post) => {
    const { version = null, statesAudience } = entries.get(post) ?? {};
    // Release 0.6.0 did not record what a row stated, and let the product keep such posts public. Their own rows decide.
    return !(statesAudience ?? version !== null);
  });
}

/** The posts that anyone can read, although their channel is private. A channel that was created private needs no search. */
export async function findOpenPosts({ database }: MigrationServices, channelIds: readonly UserId[]): Promise<StoredPost[]> {
  if (channelIds.length === 0) return [];
  const select = selectPosts('channel_id = closed_channel.id and in_open_channel', [isOnChannelsTimeline, isChannelsHistory]);
  return database.query({
    text: `with closed_channel as materialized (select id from ${live}.channels owner
        where id = any($1::uuid[]) and ${commitOf(`(${selectLock})`)} > ${commitOf('owner.place')})
      select found.* from closed_channel, lateral (${select}) found`,
    values: [plainArray(channelIds)],
  });
}

/**
 * The product's replies below these posts, at any depth. With `inheritedOnly`, it stops at a reply that has an audience of its own: one that
 * was written only in Starling, or whose row states it.
 */
export async function findReplies(services: MigrationServices, ids: readonly PostId[], inheritedOnly: boolean): Promise<StoredPost[]> {
  if (ids.length === 0) return [];
  const links = await services.database.query<{ id: PostId; parentId: PostId; post: StoredPost | null }>({
    text: `with recursive below (id, parent_id) as (
        select unnest($1::uuid[]), null::uuid
        union select link.* from below, lateral (select post_id, parent_id from ${live}.thread_links where parent_id = below.id offset 0) link)
      select id, parent_id as "parentId", (select to_json(found) from (${selectPosts('id = below.id')}) found) as post
      from below where parent_id is not null`,
    values: [plainArray(ids)],
  });
  const entries = await findEntries(services, inheritedOnly ? links.flatMap(({ post }) => post ?? []) : []);
  const replies = new SetsByKey<PostId, (typeof links)[number]>();
  for (const link of links) {
    const { post } = link;
    if (!(inheritedOnly && post && (post.externalId === null || entries.get(post)!.statesAudience))) replies.add(link.parentId, link);
  }
  const [reached, found] = [new Set(ids), [] as StoredPost[]];
  for (const parentId of reached) {
    for (const { id, post } of replies.get(parentId)) {
      if (post?.externalId && !reached.has(id)) found.push(post);
      reached.add(id);
    }
  }
  return found;
}

async function findEntries(services: MigrationServices, posts: readonly StoredPost[]): Promise<Map<StoredPost, RowEntry>> {
  const rows = posts.flatMap((post) => (post.externalId === null ? [] : ({ type: 'post', id: post.externalId, post } as const)));
  return new Map([...(await findRowEntries(services, rows))].map(([{ post }, entry]) => [post, entry]));
}
