import type { UserId } from '../../../../events/ids.ts';
import type { Position } from '../../../../events/position.ts';
import type { LiveStream } from '../../../../gateway/live/live-stream.ts';
import { PostItem } from './post-item.ts';
import { mayListByAuthor, showsByFollowedTag, showsInHome, showsOnProfile, type TimelineView } from '../rules.ts';
import type { FeedItem } from '../../../model/live/feed-item.ts';
import type { ListId } from '../../lists/events.ts';
import type { NotificationKind } from '../../notifications/notification.ts';
import { isListedFor } from '../../../visibility/policy.ts';
import { isInScope, publicVariantOf, type PublicFilter } from '../scope.ts';
import type { Entry } from '../entry.ts';
import { isFiltered, matchesFilter, type PostFilter } from '../filters/filter.ts';

/** The timeline that a subscription watches. `viewerId` is null for an anonymous viewer. */
export type Timeline = TimelineSource & { readonly filter?: PostFilter };

type TimelineSource =
  /** `changes` also receives removals and resets. */
  | { readonly kind: 'home' | 'changes'; readonly viewerId: UserId; readonly channelReplies?: boolean | undefined }
  | { readonly kind: 'list'; readonly listId: ListId; readonly viewerId: UserId }
  /** The profile of one user, or the page of a channel, as a viewer sees it. */
  | { readonly kind: 'user'; readonly ownerId: UserId; readonly viewerId: UserId | null; readonly includesChannels?: boolean | undefined }
  /** The public posts with a hashtag or, without one, those in `scope`. */
  | PublicTimeline
  | { readonly kind: 'notifications'; readonly viewerId: UserId; readonly kinds: readonly NotificationKind[] };

interface PublicTimeline extends Pick<PublicFilter, 'scope' | 'replies' | 'includesChannels'> {
  readonly kind: 'public';
  readonly tag: string | null;
  readonly viewerId: UserId | null;
}

export type FeedStream = LiveStream<FeedItem>;

/** The owners can be listed, so that subscriptions can be indexed by them. */
export interface AudienceView extends TimelineView {
  readonly owners: ReadonlySet<UserId>;
  /** Not loaded for notifications and for public timelines without channels, whose rules do not depend on follows. */
  readonly followees: ReadonlySet<UserId>;
  /** The keys of the viewer's followed hashtags. Only for home timelines. */
  readonly tags?: ReadonlySet<string>;
  /** Only for a profile that includes channels. */
  readonly isOwnerPrivate?: boolean | undefined;
}

/** All subscriptions to the same timeline by the same viewer. They receive the same entries. */
export interface Audience {
  readonly timeline: Timeline;
  readonly view: AudienceView;
  /** Maps each stream to the position up to which its catch-up has delivered everything. */
  readonly streams: ReadonlyMap<FeedStream, Position>;
}

/** Whether the timeline shows the item. An item that is not loaded yet passes, and is checked again after loading. */
export function shows({ timeline, view }: Pick<Audience, 'timeline' | 'view'>, { entry, loaded, ownerId }: PostItem): boolean {
  if (!entry) return !loaded;
  if (timeline.filter && !matchesFilter(timeline.filter, entry)) return false;
  // The posts of inactive authors are never loaded.
  const authorState = entry.row.limited ? 'limited' : 'active';
  if (timeline.kind === 'user')
    return showsOnProfile(view, entry, authorState) && (ownerId === timeline.ownerId || mayListByAuthor(view, entry, view.isOwnerPrivate));
  if (timeline.kind === 'public')
    return belongsIn(timeline, entry) && (entry.row.channel ? showsOnProfile : isListedFor)(view, entry, authorState);
  if (view.owners.has(ownerId) && showsInHome(view, entry, authorState)) return true;
  return view.tags !== undefined && showsByFollowedTag(view, entry, authorState, view.tags);
}

function belongsIn({ tag, scope, replies, includesChannels }: PublicTimeline, entry: Entry): boolean {
  const { channel, inReplyTo } = entry.row;
  if (channel !== undefined && !includesChannels) return false;
  if (!matchesFilter({ replies }, entry)) return false;
  if (tag !== null) return entry.tagKeys.includes(tag);
  return isInScope(entry.row, scope) && (channel === undefined || (channel.open === true && inReplyTo === null));
}

/** Whether a queued item is still visible after the viewer's relationships changed. */
export function stillShows(audience: Pick<Audience, 'timeline' | 'view'>, item: FeedItem): boolean {
  if (!(item instanceof PostItem)) return true;
  const isOwned = !isHome(audience.timeline) || audience.view.owners.has(item.ownerId);
  return (isOwned || audience.view.tags !== undefined) && shows(audience, item);
}

export function isHome({ kind }: Timeline): boolean {
  return kind === 'home' || kind === 'changes';
}

export function timelineKey(timeline: Timeline): string {
  const { kind, viewerId, filter } = timeline;
  const subject =
    kind === 'user'
      ? `${timeline.ownerId}${timeline.includesChannels ? ' channels' : ''}`
      : kind === 'public'
        ? `${publicVariantOf(timeline)} #${timeline.tag ?? ''}`
        : kind === 'list'
          ? timeline.listId
          : 'channelReplies' in timeline && timeline.channelReplies
            ? 'replies'
            : null;
  const variant = filter && isFiltered(filter) ? ` ${filter.onlyMedia === true} ${filter.replies !== false} ${filter.tag ?? ''}` : '';
  return `${kind}/${subject ?? ''}/${viewerId ?? ''}${variant}`;
}
