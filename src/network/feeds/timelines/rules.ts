import type { UserId } from '../../../events/ids.ts';
import { freshMs } from './home.ts';
import type { ReplyPolicy } from '../lists/events.ts';
import { Entry } from './entry.ts';

/** How a viewer stands to others. */
export interface TimelineView {
  /** Null when nobody is signed in. */
  readonly viewerId: UserId | null;
  /** Whose entries the timeline shows. For a home: the viewer, and whom the viewer follows. */
  readonly owners: Pick<ReadonlySet<UserId>, 'has'>;
  /** Of the viewer of a profile or a list. In a home they are the owners. */
  readonly followees?: ReadonlySet<UserId>;
  /** Of a list. */
  readonly replyPolicy?: ReplyPolicy;
  readonly blocked: ReadonlySet<UserId>;
  readonly blockedBy: ReadonlySet<UserId>;
  readonly muted: ReadonlySet<UserId>;
}

/** As in `posts/may-see.ts`, for a viewer who was there when the post was written. */
export function isInAudience(post: Entry, viewerId: UserId | null, followees: TimelineView['owners']): boolean {
  return !post.row.closed || (viewerId !== null && (followees.has(post.row.author.id) || peopleOf(post).includes(viewerId)));
}

export function showsInHome(post: Entry, view: TimelineView): boolean {
  const { row, repost } = post;
  const original = postShows(post, view);
  if (repost === null) return original;
  if (isHidden(repost.by, view) || !hidesNobodyOf(post, view)) return false;
  // The original was there a moment ago.
  return !(original && view.owners.has(row.author.id) && repost.at - row.createdAt < freshMs);
}

/** Does one of the followed hashtags bring it home? */
export function hasFollowedTag(post: Entry, tags: ReadonlySet<string>, view: TimelineView): boolean {
  return post.repost === null && post.hashtags.some(({ key }) => tags.has(key)) && showsInPublic(post, null, view);
}

/** On a profile only blocks hide: who is muted has chosen nothing, and whoever looks at a profile wants to see it. */
export function showsOnProfile(people: readonly UserId[], { blocked, blockedBy }: TimelineView): boolean {
  return !people.some((id) => blocked.has(id) || blockedBy.has(id));
}

/** `tag`: the key of a hashtag; null for posts with any text. */
export function showsInPublic(post: Entry, tag: string | null, view: TimelineView): boolean {
  if (post.row.unlisted || (tag !== null && !post.hashtags.some(({ key }) => key === tag))) return false;
  return hidesNobodyOf(post, view);
}

function postShows(post: Entry, view: TimelineView): boolean {
  const { author, parentAuthorId, history } = post.row;
  if (history) return false;
  if (author.id === view.viewerId) return true;
  const answersStranger = parentAuthorId !== null && parentAuthorId !== author.id && !isReplyTarget(parentAuthorId, view);
  return !answersStranger && hidesNobodyOf(post, view);
}

function isReplyTarget(user: UserId, { replyPolicy, viewerId, followees, owners }: TimelineView): boolean {
  if (replyPolicy === 'followed') return user === viewerId || followees?.has(user) === true;
  return replyPolicy !== 'none' && owners.has(user);
}

function hidesNobodyOf(post: Entry, view: TimelineView): boolean {
  if (post.row.author.id === view.viewerId) return true;
  if (view.blocked.size + view.blockedBy.size + view.muted.size === 0) return true;
  return !peopleOf(post).some((id) => isHidden(id, view));
}

export function isHidden(id: UserId, { blocked, blockedBy, muted }: TimelineView): boolean {
  return blocked.has(id) || blockedBy.has(id) || muted.has(id);
}

function peopleOf({ row, mentionedIds }: Entry): UserId[] {
  return [row.author.id, ...(row.parentAuthorId === null ? [] : [row.parentAuthorId]), ...mentionedIds];
}
