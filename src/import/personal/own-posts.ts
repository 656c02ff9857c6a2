import type { EventLog } from '../../events/event-log.ts';
import { type UserId, userStreamOf } from '../../events/ids.ts';
import { createdAtOf } from '../../network/content/posts/history.ts';
import { type PostId, postTime } from '../../network/model/values/post-id.ts';
import type { NamedContext } from '../people/names.ts';
import type { ArchivePost, PostsArchive } from '../posts-file.ts';

// A Starling export may come from this very site. Its posts then have other ids than an import would give them, so they are recognized by
// their author and their time in milliseconds.

/** Returns every post that the user has had, oldest first, with the time that an export gives it. */
export async function readPostTimes(log: Pick<EventLog, 'read'>, user: UserId): Promise<[PostId, number][]> {
  const found: [PostId, number][] = [];
  for await (const commits of log.read(userStreamOf(user)))
    for (const { events, time } of commits)
      for (const event of events)
        if (event.type === 'PostCreated')
          found.push([event.postId, postTime(event.postId, createdAtOf(event, time), event.details?.migratedId)]);
  return found;
}

/** Gives an `existingId` to the posts that are or were here. */
export async function withOwnPosts(archive: PostsArchive, context: NamedContext): Promise<PostsArchive> {
  // Tweets can share a time, so each post here stands for at most one in the archive.
  const claimed = new Set(archive.posts.map(({ existingId }) => existingId));
  const unclaimed = new Map<string, PostId[]>();
  for (const { owner } of archive.accounts.filter(({ network }) => network === 'starling')) {
    for (const [id, time] of (await context.readPostTimes?.(context.names.idOf(owner))) ?? []) {
      const key = `${owner} ${time}`;
      if (!claimed.has(id) && !unclaimed.get(key)?.push(id)) unclaimed.set(key, [id]);
    }
  }
  function recognize(post: ArchivePost): ArchivePost {
    const existingId = post.existingId ? undefined : unclaimed.get(`${post.author} ${post.time}`)?.shift();
    return existingId ? { ...post, existingId } : post;
  }
  return unclaimed.size === 0 ? archive : { ...archive, posts: archive.posts.map(recognize) };
}
