import type { UserId } from '../../../../events/ids.ts';
import { plainArray } from '../../../../projections/postgres/database.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { isDeleted } from '../../../visibility/accounts-sql.ts';
import type { LedgerServices } from './keys.ts';
import { isHeld } from '../holds/store.ts';

/** What the replies to a post need to know, even after it is gone. */
export interface PostEntry {
  readonly key: string;
  readonly postId: PostId;
  /** Null if it is unknown who could read the post. */
  readonly isRestricted: boolean | null;
  /** The product deleted the post before Starling received it. This ends when the log gets a post with `postId`. */
  readonly isPlaceholder?: boolean;
  readonly channelId?: UserId | null;
  readonly parentKey?: string | null;
}

export interface RecordedPost extends Required<PostEntry> {
  /** Null for a placeholder. */
  readonly authorId: UserId | null;
  readonly isDeleted: boolean;
  /** The placeholder's place below its parent, once the log has it. */
  readonly link: { readonly parentId: PostId; readonly isRestricted: boolean } | null;
  /** It is deleted, and the log has replies to it. */
  readonly hasReplies: boolean;
  /** The product has given the post an audience that it cannot get here. */
  readonly isNarrowed: boolean;
}

/** Returns the entries by key, with those of the placeholders' ancestors. An entry whose post was never written is left out. */
export async function findRecordedPosts({ database }: LedgerServices, keys: readonly string[]): Promise<Map<string, RecordedPost>> {
  if (keys.length === 0) return new Map();
  const selectEntry = (key: string) => `lateral (select * from starling.migrated_posts where key = ${key} limit 1) found`;
  const rows = await database.query<RecordedPost>({
    text: `with recursive recorded as (
        select found.* from unnest($1::text[]) as wanted (key), ${selectEntry('wanted.key')}
        union select found.* from recorded, ${selectEntry('recorded.parent_key')})
      select key, post_id as "postId", is_restricted as "isRestricted", owner_id is null as "isPlaceholder",
        case when owner_id is null then parent_key end as "parentKey",
        coalesce(entry.channel_id, recorded.channel_id) as "channelId", owner_id as "authorId", is_deleted is not false as "isDeleted",
        case when owner_id is null then (select json_build_object('parentId', parent_id, 'isRestricted', closed)
          from ${live}.thread_links link where link.post_id = recorded.post_id) end as link,
        is_deleted is not false and exists (select from ${live}.thread_links link where link.parent_id = recorded.post_id offset 0) as "hasReplies",
        ${isHeld('post', 'recorded.post_id')} as "isNarrowed"
      from recorded left join lateral (select owner_id, channel_id, ended is not null or ${isDeleted('entries.owner_id')} as is_deleted
        from ${live}.entries where entries.post_id = recorded.post_id and not reposted limit 1) entry on true
      where is_placeholder or owner_id is not null`,
    values: [plainArray(keys)],
  });
  return new Map(rows.map((row) => [row.key, row]));
}

/** Call this before the posts are written. */
export async function recordPosts({ database, clock }: LedgerServices, entries: readonly PostEntry[]): Promise<void> {
  if (entries.length === 0) return;
  await database.query({
    text: `insert into starling.migrated_posts as entry (key, post_id, is_restricted, is_placeholder, channel_id, parent_key, deleted_at)
      select *, case when "isPlaceholder" then $2::bigint end from json_to_recordset($1)
        as given (key text, "postId" uuid, "isRestricted" boolean, "isPlaceholder" boolean, "channelId" uuid, "parentKey" text) order by key
      on conflict (key) do update set (post_id, is_restricted, is_placeholder, channel_id, parent_key) =
        (excluded.post_id, excluded.is_restricted, excluded.is_placeholder, excluded.channel_id, excluded.parent_key),
        deleted_at = case when entry.is_placeholder and excluded.is_placeholder then entry.deleted_at else excluded.deleted_at end`,
    values: [JSON.stringify(entries), Math.floor(clock.now())],
  });
}
