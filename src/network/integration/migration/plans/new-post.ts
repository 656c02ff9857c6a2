import type { UserId } from '../../../../events/ids.ts';
import { extractEntities } from '../../../../text/entities.ts';
import type { PostDetails } from '../../../content/posts/details.ts';
import { externalPostId } from '../../../content/posts/external-ids.ts';
import type { Author, Batch } from '../batch.ts';
import { named, notFound, type Refusal } from '../outcome.ts';
import type { PostRow } from '../rows/types.ts';
import { channelIdOf } from './channels.ts';
import { fitsPlaceholder, linkPlaceholders, placeholderFor } from './placeholders.ts';
import { missing, type Plan } from './plan.ts';
import { targetOf, targetsAbove, type PostLookup, type Target } from './post-lookup.ts';
import { checkAuthorsRow, checkReaders, type Readers } from './readers.ts';
import type { Command } from '../../../../actors/decider.ts';
import type { CreatePost } from '../../../content/posts/commands.ts';
import type { AccountKey, Handle } from '../../../../platform/handle.ts';
import { toResolvedNames } from '../../../model/values/names-in-text.ts';

/** The author of every placeholder. No account has this id. */
const nobody = '00000000-0000-5000-8000-000000000000' as UserId;

/** Adds the post to `posts.targets`. Its author need not be a member of its channel any more. */
export function planNewPost(batch: Batch, row: PostRow, posts: PostLookup, readers: Readers): Plan {
  const author = batch.users.get(row.author!);
  if (author === undefined) return notFound('user', row.author!);
  const [placeholder, above] = [targetOf(posts, row.id), targetsAbove(posts, row.inReplyTo)];
  const audience = checkAuthorsRow(row, author) ?? checkAncestors(row, above) ?? findAudience(batch, row, author, above);
  if ('code' in audience) return audience;

  const { channelId, isRestricted } = audience;
  const [key, what, channel] = [posts.keyOf(row.id), named('post', row.id), channelId && readers.channels.get(channelId)];
  const refusal = checkReaders(readers, row, { ...audience, authorId: author.userId }, above.at(-1)?.postId);
  if (refusal) return refusal;
  if (channel === undefined) {
    if (placeholder?.channelId === channelId) return 'unchanged';
    // The channel is deleted. The placeholder tells that to the post's replies and likes.
    const postEntry = { ...placeholderFor(row, posts), ...audience };
    posts.targets.set(key, { ...postEntry, authorId: null, isDeleted: true });
    return batch.mode === 'compare' ? 'unchanged' : missing(what, { postEntry });
  }
  if (channel?.reference.open && row.visibility === 'FOLLOWERS')
    return unclear('Everyone can read an open channel, so a post in it cannot be for FOLLOWERS.');

  const sender = { userId: author.userId, actor: named('user', row.author!), order: { list: 'timelines', time: row.createdAt! } };
  const links = linkPlaceholders(posts, row, sender, channelId !== null);
  const parent = row.inReplyTo === undefined ? undefined : targetOf(posts, row.inReplyTo);
  const [restored, ownId] = [placeholderFor(row, posts), externalPostId(author.userId, row.id, row.createdAt!)];
  const isRestored = placeholder && fitsPlaceholder(placeholder, row, audience, parent?.postId);
  // If the write of a restored post fails, its entry must still describe the placeholder.
  const postEntry = isRestored
    ? { ...restored, ...audience, parentKey: placeholder.parentKey ?? null }
    : { key, postId: ownId, isRestricted };
  const post = {
    postId: postEntry.postId,
    // If the ledger is lost, only the author's actor knows that the post was deleted, and under which id.
    alternateId: isRestored ? ownId : restored.postId,
    text: row.text,
    details: {
      ...row.details,
      ...mentionsOf(batch, row),
      ...toResolvedNames(row.text, findMentionedKey(batch, row)),
      ...(row.replyRule && row.replyRule !== 'everybody' && { answers: row.replyRule }),
      migratedId: row.id,
    },
    closed: isRestricted,
    ...(channel && { channel: channel.reference }),
    ...(parent && { inReplyTo: { postId: parent.postId, authorId: parent.authorId ?? nobody } }),
  };
  const write = { ...sender, command: toCommand(batch, row, post), after: parent?.write };
  posts.targets.set(key, { postId: post.postId, authorId: author.userId, ...audience, write });
  return missing(what, { writes: [...links, write], postEntry });
}

/** Only a row whose post has been edited, removed or locked needs `MigratePost`. */
function toCommand({ asHistory }: Batch, row: PostRow, post: Omit<CreatePost, 'type' | 'externalId'>): Command {
  const { editedAt, removed, removalReason: reason, locked } = row;
  const state = {
    ...(editedAt !== undefined && { editedAt }),
    ...(removed && { removal: reason ? { reason } : {} }),
    ...(locked && { locked }),
  };
  if (Object.keys(state).length > 0) return { type: 'MigratePost', ...post, ...state, ...(asHistory && { asHistory }) };
  return asHistory ? { type: 'ImportPost', ...post, history: {} } : { type: 'CreatePost', ...post };
}

export function mentionsOf({ users }: Batch, { text, mentions: ids }: PostRow): Pick<PostDetails, 'mentions'> {
  // A mentioned user may have been deleted, which must not keep the post out.
  const mentions = ids.flatMap((user) => users.get(user)?.key ?? []);
  // A name in the text is one of the product's. The user who has it as a handle here must not gain access to the post.
  return mentions.length > 0 || extractEntities(text).handles.length > 0 ? { mentions } : {};
}

/** A name in the text stands for the listed user who has it as their handle. */
export function findMentionedKey({ users }: Batch, { mentions }: PostRow): (name: Handle) => AccountKey | undefined {
  return (name) => mentions.map((id) => users.get(id)).find((user) => user?.handle === name)?.key;
}

function checkAncestors({ inReplyTo }: PostRow, above: readonly Target[]): Refusal | undefined {
  if (inReplyTo === undefined) return undefined;
  if (above.length === 0) return notFound('post', inReplyTo);
  const message = `A post above the deleted ${named('post', inReplyTo)} has not been migrated. Send it, and then this row again.`;
  return above.at(-1)!.parentKey ? { code: 'post-not-found', message } : undefined;
}

function findAudience(
  batch: Batch,
  { channel, visibility, inReplyTo }: PostRow,
  author: Author,
  above: readonly Target[],
): Refusal | { readonly channelId: UserId | null; readonly isRestricted: boolean } {
  const own = channel === undefined ? null : channelIdOf(batch, channel);
  if (own === undefined) return notFound('channel', channel!);
  const top = above.at(-1);
  const stated = [own, ...above.map(({ channelId }) => channelId)].filter((id) => id !== null);
  const channelId = stated[0] ?? null;
  if (new Set(stated).size > 1 || (top && !top.isPlaceholder && top.channelId !== channelId))
    return unclear(`A reply is in the channel of its thread, but "channel" differs between this row and the posts above it.`);
  if (channelId !== null || visibility !== undefined) return { channelId, isRestricted: channelId !== null || visibility === 'FOLLOWERS' };
  if (top?.isRestricted === null)
    return unclear(
      `It is unknown who could read the deleted ${named('post', inReplyTo!)}. Add "channel" or "visibility" to this row, or to that of the thread's first post.`,
    );
  return { channelId, isRestricted: author.isPrivate || above.some(({ isRestricted }) => isRestricted) };
}

const unclear = (message: string): Refusal => ({ code: 'audience-unclear', message });
