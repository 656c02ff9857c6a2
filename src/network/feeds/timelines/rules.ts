import type { SetView } from '../../../platform/collections/large-collections.ts';
import type { UserId } from '../../../events/ids.ts';
import type { ReplyPolicy } from '../lists/events.ts';
import type { Entry } from './entry.ts';
import { repostDedupWindowMs } from './home.ts';
import { isBlocked, isMutedOrBlocked, type AccountState, type Viewer } from '../../visibility/accounts-policy.ts';
import { canViewPost, isListedFor, isMeantFor, passesFeedRules, canReadChannel } from '../../visibility/policy.ts';

// These rules decide which entries belong in each timeline, for pages from memory and for subscriptions. home.ts and queries.ts select the
// same entries in SQL. The caller picks the entries of the right owners, and omits those of inactive owners.

export interface TimelineView extends Viewer {
  /** The users whose entries the timeline shows. For a home timeline, they are the viewer and the viewer's followees. */
  readonly owners: Pick<ReadonlySet<UserId>, 'has'>;
  /** The users whose reposts the viewer hides, and the channels whose posts they hide. */
  readonly hiddenRepostersAndChannels?: SetView<UserId>;
  /** As in `HomeFilter`. */
  readonly channelReplies?: boolean | undefined;
  /** Set only for list timelines. */
  readonly replyPolicy?: ReplyPolicy;
}

/** Applies to home and list timelines. */
export function showsInHome(view: TimelineView, entry: Entry, authorState: AccountState): boolean {
  const { row, repost } = entry;
  if (!passesFeedRules(view, entry, authorState) || !isMeantFor(view, entry, authorState)) return false;
  if (row.channel !== undefined && view.hiddenRepostersAndChannels?.has(row.channel.id)) return false;
  if (repost === null) return belongsInHome(view, entry);
  if (isMutedOrBlocked(view, repost.by) || view.hiddenRepostersAndChannels?.has(repost.by)) return false;
  const wasJustShown = repost.at - row.createdAt < repostDedupWindowMs && belongsInHome(view, entry) && view.owners.has(row.author.id);
  return !wasJustShown;
}

/** Whether one of the followed hashtags adds the entry to the home timeline. */
export function showsByFollowedTag(viewer: Viewer, entry: Entry, authorState: AccountState, tags: SetView<string>): boolean {
  return entry.repost === null && entry.tagKeys.some((key) => tags.has(key)) && isListedFor(viewer, entry, authorState);
}

/** Mutes do not apply, because the viewer chose to open the profile. They do on the page of a channel, which has many authors. */
export function showsOnProfile(viewer: Viewer, entry: Entry, authorState: AccountState): boolean {
  const { channel } = entry.row;
  if (channel !== undefined && !(canReadChannel(viewer, channel) && passesFeedRules(viewer, entry, authorState))) return false;
  return canViewPost(viewer, entry, authorState) && !isBlocked(viewer, entry.ownerId, 'active');
}

/** Whether a post in a channel may appear on its author's profile. A block hides the whole profile, even from the channel's managers. */
export function mayListByAuthor(viewer: Viewer, { row: { author }, ownerId: channelId }: Entry, isAuthorPrivate = false): boolean {
  if (isBlocked(viewer, author.id, 'active')) return false;
  return !isAuthorPrivate || author.id === viewer.viewerId || viewer.followees.has(author.id) || viewer.followees.has(channelId);
}

function belongsInHome(view: TimelineView, { row: { author, parentAuthorId, history, channel } }: Entry): boolean {
  if (history) return false;
  if (view.channelReplies && channel !== undefined) return true;
  return parentAuthorId === null || parentAuthorId === author.id || author.id === view.viewerId || isReplyTarget(view, parentAuthorId);
}

function isReplyTarget({ replyPolicy, viewerId, followees, owners }: TimelineView, user: UserId): boolean {
  if (replyPolicy === 'followed') return user === viewerId || followees.has(user);
  return replyPolicy !== 'none' && owners.has(user);
}
