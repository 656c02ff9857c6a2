import { deriveTimedId } from '../../../../events/ids.ts';
import { idTimestamp, undatedPostTime, type PostId } from '../../../model/values/post-id.ts';
import type { PostEntry } from '../ledger/posts.ts';
import type { PostRow } from '../rows/types.ts';
import type { Write } from '../waves.ts';
import { keysAbove, targetOf, type PostLookup, type Target } from './post-lookup.ts';

// A placeholder stands for a post that Starling has only ever received as deleted. Replies store its id. If the product restores the post,
// the post takes that id, and so gets the replies back.

/** The id has the row's date, because that is where a migrated post keeps it. */
export function placeholderFor({ id, createdAt }: PostRow, posts: PostLookup): Pick<PostEntry, 'key' | 'postId' | 'isPlaceholder'> {
  const [key, known] = [posts.keyOf(id), targetOf(posts, id)];
  const isSettled = known && (known.hasReplies || known.link || createdAt === undefined);
  return { key, postId: isSettled ? known.postId : placeholderId(key, createdAt), isPlaceholder: true };
}

/** This derivation must never change. */
export const placeholderId = (key: string, time = undatedPostTime): PostId => deriveTimedId(time, Buffer.from(key, 'hex')) as PostId;

/** A placeholder enters its thread with the first reply below it. */
export function linkPlaceholders(posts: PostLookup, { inReplyTo }: PostRow, sender: Omit<Write, 'command'>, isInChannel: boolean): Write[] {
  if (inReplyTo === undefined) return [];
  const { targets } = posts;
  const writes: Write[] = [];
  let isRestricted = isInChannel;
  for (const key of keysAbove(posts, posts.keyOf(inReplyTo)).toReversed()) {
    const target = targets.get(key)!;
    isRestricted ||= target.isRestricted === true;
    if (!target.parentKey || target.link) continue;
    const parent = targets.get(target.parentKey)!;
    const link = { parentId: parent.postId, isRestricted };
    writes.push({ ...sender, command: { type: 'LinkDeletedReply', postId: target.postId, ...link }, after: parent.write });
    targets.set(key, { ...target, link, write: writes.at(-1) });
  }
  return writes;
}

/** Whether a restored post has replies to get back, and agrees with what the log says about its placeholder, which cannot change. */
export function fitsPlaceholder(
  { postId, link, channelId, hasReplies }: Target,
  { createdAt }: PostRow,
  audience: Pick<Target, 'channelId' | 'isRestricted'>,
  parentId: PostId | undefined,
): boolean {
  if (!hasReplies || idTimestamp(postId) !== createdAt || link?.parentId !== parentId) return false;
  return link ? link.isRestricted || !audience.isRestricted : channelId === audience.channelId;
}
