import { inChannel, mentionedKeys } from '../../../content/posts/details.ts';
import { parsePostOptions } from '../../../content/posts/input.ts';
import { idTimestamp } from '../../../model/values/post-id.ts';
import type { Batch } from '../batch.ts';
import { changedInStarling, type Refusal } from '../outcome.ts';
import type { KnownPost } from '../queries.ts';
import type { PostRow } from '../rows/types.ts';
import { findMentionedKey, mentionsOf } from './new-post.ts';
import { isSameData, namesOf, type Difference } from './plan.ts';
import { targetOf, targetsAbove, type PostLookup } from './post-lookup.ts';
import { checkAuthorsRow, checkReaders, type Readers } from './readers.ts';
import { keepingNames, toResolvedNames, type FindKey } from '../../../model/values/names-in-text.ts';

export function planFixedFields(batch: Batch, row: PostRow, post: KnownPost, posts: PostLookup, readers: Readers): Difference | undefined {
  const fields = compareFixedFields(batch, row, post, posts, readers);
  return fields.length === 0 ? undefined : { fields, refusal: cannotChange(fields) };
}

/** Call this only if the fixed fields agree. */
export function checkAudience({ users }: Batch, row: PostRow, post: KnownPost, readers: Readers): Refusal | undefined {
  return checkAuthorsRow(row, users.get(row.author!)!) ?? checkReaders(readers, row, post, post.parentId);
}

/** `held` is set if the new text may not be meant for the post's readers, so that nothing is corrected. */
export function planContent(
  batch: Batch,
  row: PostRow,
  post: KnownPost,
  readers: Readers,
  held: Refusal | undefined,
): Difference | undefined {
  const fields = compareContent(batch, row, post);
  if (fields.length === 0) return undefined;
  const refusal = post.isEdited ? changedInStarling : held;
  if (refusal) return { fields, refusal };

  const channel = post.channelId === null ? undefined : readers.channels.get(post.channelId)!;
  const formerHandles = post.listedMentions ?? mentionedKeys(post);
  const names = toResolvedNames(row.text, findCorrectedKey(batch, row, post));
  const { visibility: _visibility, ...given } = row.details;
  const details = {
    ...given,
    ...names,
    ...(statesMentions(row, post)
      ? mentionsOf(batch, row)
      : { mentions: post.listedMentions ?? mentionedKeys({ text: row.text, ...names }).filter((key) => formerHandles.includes(key)) }),
    ...(row.sensitive === undefined && post.sensitive && post.contentWarning === null && { sensitive: true as const }),
    ...(post.media && { media: post.media }),
    ...(channel ? inChannel(channel.reference) : parsePostOptions({ visibility: post.visibility })),
  };
  const command = { type: 'CorrectPost', postId: post.postId, number: post.editCount + 1, text: row.text, details, formerHandles } as const;
  const editedAt = row.editedAt ?? post.editedAt;
  return { fields, command: { ...command, ...(editedAt !== null && { editedAt }), ...(post.removal && { restores: true }) } };
}

/** A name keeps its person, unless the row no longer lists them. */
function findCorrectedKey(batch: Batch, row: PostRow, post: KnownPost): FindKey {
  const findListed = findMentionedKey(batch, row);
  const findKept = keepingNames(post, findListed);
  const listed = mentionsOf(batch, row).mentions ?? [];
  return (name) => {
    const kept = findKept(name);
    return listed.includes(kept ?? name) ? kept : (findListed(name) ?? kept);
  };
}

function compareFixedFields(batch: Batch, row: PostRow, post: KnownPost, posts: PostLookup, readers: Readers): string[] {
  const { users, mode } = batch;
  const author = users.get(row.author!);
  const parentId = row.inReplyTo === undefined ? null : targetOf(posts, row.inReplyTo)?.postId;
  const visibility = row.visibility ?? (mode !== 'create' && author?.isPrivateInProduct ? 'FOLLOWERS' : post.visibility);
  // A parent that was deleted before the ledger had it is unknown, or has become a placeholder.
  const isParentKnown = row.inReplyTo === undefined || (parentId !== undefined && !targetOf(posts, row.inReplyTo)!.isPlaceholder);
  return namesOf({
    author: post.authorId !== author?.userId,
    // Each system has its own time for a post that was written to both.
    createdAt: post.isMigrated && idTimestamp(post.postId) !== row.createdAt,
    inReplyTo: isParentKnown ? post.parentId !== parentId : post.parentId === null,
    channel: hasMoved(batch, row, post, posts, readers),
    visibility:
      post.channelId === null
        ? visibility !== post.visibility
        : post.isInOpenChannel && (row.visibility === 'FOLLOWERS' || !readers.channels.get(post.channelId)?.reference.open),
  });
}

function hasMoved({ channels, mode }: Batch, row: PostRow, post: KnownPost, posts: PostLookup, { belowNarrowed }: Readers): boolean {
  if (row.channel !== undefined) return channels.get(row.channel)?.channelId !== post.channelId;
  if (row.inReplyTo === undefined) return post.channelId !== null;
  // A reply moves with its thread. If the posts above it are deleted, no other row would report that.
  return targetsAbove(posts, row.inReplyTo).some(
    ({ postId, channelId }) => channelId !== null && (channelId !== post.channelId || (mode === 'compare' && belowNarrowed.has(postId))),
  );
}

/** Without `update` or `compare`, the last three fields count only as far as they did for rows of release 0.4.0. */
function compareContent({ users, mode }: Batch, row: PostRow, post: KnownPost): string[] {
  const { contentWarning = null, data, language = null, topics } = row.details;
  const isExact = mode !== 'create';
  return namesOf({
    text: post.text !== row.text,
    contentWarning: post.contentWarning !== contentWarning,
    sensitive: row.sensitive !== undefined && post.sensitive !== row.sensitive,
    // Each system has its own time for an edit that was made in both.
    editedAt: row.editedAt !== undefined && !post.isEdited && post.editedAt !== row.editedAt,
    data: !isSameData(data, post.data),
    topics: (isExact || topics !== undefined) && !isSameSet(topics ?? [], post.topics ?? []),
    language: isExact && post.language !== language,
    mentions:
      isExact &&
      statesMentions(row, post) &&
      !isSameSet(
        row.mentions.filter((id) => users.has(id)),
        post.mentionedIds.filter((id) => id !== null),
      ),
  });
}

/** A post from `createPost` may have taken its mentions from its text. */
const statesMentions = ({ mentions }: PostRow, { isMigrated }: KnownPost): boolean => isMigrated || mentions.length > 0;

const isSameSet = (some: readonly string[], others: readonly string[]): boolean =>
  some.length === others.length && some.every((each) => others.includes(each));

function cannotChange(fields: readonly string[]): Refusal {
  return {
    code: 'conflict',
    message: `Its ${fields.join(' and ')} cannot change${fields.includes('visibility') ? ' in this way' : ''}. Correct the row, or delete the post and send it under a new id.`,
  };
}
