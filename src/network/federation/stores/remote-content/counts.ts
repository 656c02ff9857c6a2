import DataLoader from 'dataloader';
import type { MaybePromise } from '../../../../platform/maybe-promise.ts';
import { plainArray } from '../../../../projections/postgres/database.ts';
import type { Context } from '../../../model/context.ts';
import type { PostCounts, PostRow } from '../../../model/rows/post-row.ts';
import type { UserCounts, UserRow } from '../../../model/rows/user-row.ts';

// Nobody can check the counts that another server states. Only the APIs add them, as their last step, so rows never contain them and no
// ranking or limit can depend on them. A shown count is never lower than what this site knows.

type Stated = Partial<Record<'other_likes' | 'other_reposts' | 'replies' | 'other_followers' | 'following' | 'posts', number | null>>;

export function shownPostCounts(context: Context, post: PostRow): MaybePromise<PostCounts> {
  if (!post.remote) return post;
  return loadStated(context, post.id).then(({ other_likes, other_reposts, replies }) => ({
    likeCount: post.likeCount + Math.max(0, other_likes ?? 0),
    emojiCounts: post.emojiCounts,
    repostCount: post.repostCount + Math.max(0, other_reposts ?? 0),
    replyCount: Math.max(post.replyCount, replies ?? 0),
  }));
}

export function shownUserCounts(context: Context, user: UserRow): MaybePromise<UserCounts> {
  if (!user.remote) return user;
  return loadStated(context, user.id).then(({ other_followers, following, posts }) => ({
    followerCount: user.followerCount + Math.max(0, other_followers ?? 0),
    followingCount: Math.max(user.followingCount, following ?? 0),
    postCount: Math.max(user.postCount, posts ?? 0),
  }));
}

function loadStated({ services, loaders }: Context, id: string): Promise<Stated> {
  async function read(ids: readonly string[]): Promise<Stated[]> {
    const rows = await services.database.query<Stated & { id: string }>({
      name: 'remote-counts',
      text: 'select id, other_likes, other_reposts, replies, other_followers, following, posts from starling.remote_counts where id = any($1::uuid[])',
      values: [plainArray([...new Set(ids)])],
    });
    const byId = new Map(rows.map((row) => [row.id, row]));
    return ids.map((each) => byId.get(each) ?? {});
  }
  return loaders.once('remote counts', () => new DataLoader(read, { cache: false })).load(id);
}
