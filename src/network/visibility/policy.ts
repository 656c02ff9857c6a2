import type { UserId } from '../../events/ids.ts';
import type { PostRow } from '../model/rows/post-row.ts';
import type { UserRow } from '../model/rows/user-row.ts';
import { blocksDomainOf, isBlocked, isMutedOrBlocked, type AccountState, type Viewer } from './accounts-policy.ts';
import type { PostChannel } from '../model/values/channel.ts';

// Post visibility in TypeScript, for pages from memory, cached posts, subscriptions and reports. sql.ts has the same functions in the same order.
// Change both together, and add a row to test/network/visibility/cases.ts.
//
// These functions run for every entry of a timeline page, so they do not allocate.

/** The part of a `ResolvedPost` that visibility depends on. */
export interface PostAccess {
  readonly row: Pick<PostRow, 'parentAuthorId' | 'restrictedTo' | 'unlisted' | 'channel'> & {
    readonly author: Pick<UserRow, 'id' | 'remote'> & { readonly handle?: string };
  };
  readonly mentionedIds: readonly UserId[];
}

/** Whether the viewer may read the post at all. Use this unless you have a reason to use one of its parts. */
export function canViewPost(viewer: Viewer, post: PostAccess, authorState: AccountState): boolean {
  const isReachable = !isBlocked(viewer, post.row.author.id, authorState) || (authorState !== 'inactive' && managesChannelOf(viewer, post));
  return isReachable && isMeantFor(viewer, post, authorState);
}

/** `canViewPost` for callers that have already excluded blocked and inactive authors. */
export function isMeantFor(viewer: Viewer, post: PostAccess, authorState: AccountState): boolean {
  if (isWithheld(viewer, post.row.author.id, authorState) && !managesChannelOf(viewer, post)) return false;
  return isInAudience(viewer, post) && !blocksDomainOf(viewer, post.row.author);
}

/** No block, mute or limit hides a post from the managers of its channel, who could not moderate it otherwise. */
export function managesChannelOf({ managedChannels }: Viewer, { row }: PostAccess): boolean {
  return row.channel !== undefined && managedChannels?.has(row.channel.id) === true;
}

/** The posts of a limited account are withheld from everyone but its followers and itself. */
export function isWithheld(viewer: Viewer, authorId: UserId, authorState: AccountState): boolean {
  return authorState === 'limited' && authorId !== viewer.viewerId && !viewer.followees.has(authorId);
}

/** The audience that the author chose: the base audience and, for a followers-only post, the users whom the current version mentions. */
export function isInAudience(viewer: Viewer, post: PostAccess): boolean {
  if (isHiddenFromVisitor(viewer, post)) return false;
  if (isInBaseAudience(viewer, post)) return true;
  return post.row.restrictedTo === 'followers' && viewer.viewerId !== null && post.mentionedIds.includes(viewer.viewerId);
}

/** A remote author can keep their unlisted posts, or all of them, from readers who are not logged in. */
export function isHiddenFromVisitor({ viewerId }: Viewer, { row }: PostAccess): boolean {
  if (viewerId !== null) return false;
  const hidden = row.author.remote?.hiddenFromVisitors;
  return hidden === 'all' || (hidden === 'unlisted' && row.unlisted);
}

/**
 * The part of the audience that edits cannot change, and that may therefore read every version. It always includes the author, who must be
 * able to export and delete the post, even after leaving its channel.
 */
export function isInBaseAudience(viewer: Viewer, { row }: PostAccess): boolean {
  const { viewerId, followees } = viewer;
  if (row.restrictedTo === undefined || viewerId === row.author.id) return true;
  switch (row.restrictedTo) {
    case 'followers':
      return viewerId !== null && (viewerId === row.parentAuthorId || followees.has(row.author.id));
    case 'channel':
      return row.channel !== undefined && canReadChannel(viewer, row.channel);
  }
}

/** Members follow a channel, and it blocks those who are banned. */
export function canReadChannel({ followees, blockedBy, inactive }: Viewer, { id, open }: PostChannel): boolean {
  return (open ?? followees.has(id)) && !blockedBy.has(id) && !inactive?.has(id);
}

// Feeds, threads and search leave out some posts that the viewer may read.

/** The post is the viewer's own, or no mute or block concerns its author, the user it replies to or a user it mentions. */
export function passesMutesAndBlocks(viewer: Viewer, { row, mentionedIds }: PostAccess): boolean {
  if (blocksDomainOf(viewer, row.author)) return false;
  if (viewer.blocked.size + viewer.blockedBy.size + viewer.muted.size === 0 || row.author.id === viewer.viewerId) return true;
  if (isMutedOrBlocked(viewer, row.author.id)) return false;
  if (row.parentAuthorId !== null && isMutedOrBlocked(viewer, row.parentAuthorId)) return false;
  for (const id of mentionedIds) if (isMutedOrBlocked(viewer, id)) return false;
  return true;
}

/** Also excludes inactive authors. It does not check the audience: combine it with `isMeantFor`. */
export function passesFeedRules(viewer: Viewer, post: PostAccess, authorState: AccountState): boolean {
  return (passesMutesAndBlocks(viewer, post) || managesChannelOf(viewer, post)) && authorState !== 'inactive';
}

/** The complete rule for public and hashtag timelines. Restricted posts are always unlisted. */
export function isListedFor(viewer: Viewer, post: PostAccess, authorState: AccountState): boolean {
  return (
    !post.row.unlisted && passesFeedRules(viewer, post, authorState) && authorState !== 'limited' && !isHiddenFromVisitor(viewer, post)
  );
}
