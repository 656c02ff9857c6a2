import { plainArray, type Queryable } from '../../../../projections/postgres/database.ts';
import { lockOf } from '../../../content/thread-locks/queries.ts';
import { mayBeHiddenReply, threadReplyCount } from '../../../content/threads/rules.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { PostId } from '../../../model/values/post-id.ts';

/** A post's place in its thread. It is the same for every viewer, and outlives the post. */
export interface ThreadLink {
  readonly parentId: PostId | null;
  readonly threadId: PostId;
  readonly isRestricted: boolean;
  readonly mayBeHidden: boolean;
  /** The oldest direct replies. A list of `cachedRepliesMax` may be incomplete. */
  readonly replies: readonly PostId[];
  /** Like `isLocked`, it describes the thread that has this post's id, so read it from the link of `threadId`. */
  readonly replyCount: number;
  readonly isLocked: boolean;
}

/** Enough for the first page of a thread on the website. */
export const cachedRepliesMax = 50;

export async function readThreadLinks(db: Queryable, ids: readonly PostId[]): Promise<Map<PostId, ThreadLink>> {
  const found = await db.query<ThreadLink & { id: PostId }>({
    name: 'known-links',
    text: `select wanted.id, case when not detached then parent_id end as "parentId", coalesce(thread_id, wanted.id) as "threadId",
        closed is true as "isRestricted", ${mayBeHiddenReply('wanted.id')} as "mayBeHidden",
        ${threadReplyCount('wanted.id')} as "replyCount", ${lockOf('wanted.id')} is not null as "isLocked",
        to_json(array(select post_id from ${live}.thread_links reply
          where reply.parent_id = wanted.id and not reply.detached order by reply.place limit ${cachedRepliesMax})) as replies
      from unnest($1::uuid[]) as wanted (id)
      left join lateral (select * from ${live}.thread_links where post_id = wanted.id limit 1) own on true`,
    values: [plainArray(ids)],
  });
  return new Map(found.map(({ id, ...link }) => [id, link]));
}
