import type { UserId } from '../../../../events/ids.ts';
import type { Position } from '../../../../events/position.ts';
import type { LiveStream } from '../../../../gateway/live/live-stream.ts';
import { PostItem } from './post-item.ts';
import { showsByFollowedTag, showsInHome, showsOnProfile } from '../rules.ts';
import type { TimelineView } from '../rules.ts';
import type { FeedItem } from '../../../model/live/feed-item.ts';
import type { ListId } from '../../lists/events.ts';
import { isListedFor, isMeantFor } from '../../../visibility/policy.ts';

/** What a subscription shows. `viewerId` is null when nobody is signed in. */
export type Timeline =
  /** `changes` also receives removals and resets. */
  | { readonly kind: 'home' | 'changes'; readonly viewerId: UserId }
  | { readonly kind: 'list'; readonly listId: ListId; readonly viewerId: UserId }
  /** The profile of one user as a viewer sees it. */
  | { readonly kind: 'user'; readonly ownerId: UserId; readonly viewerId: UserId | null }
  /** Public posts of everybody; with a tag only those that have it. */
  | { readonly kind: 'public'; readonly tag: string | null; readonly viewerId: UserId | null }
  | { readonly kind: 'notifications'; readonly viewerId: UserId };

export type FeedStream = LiveStream<FeedItem>;

/** The owners can be listed, so that subscriptions can be indexed by them. */
export interface AudienceView extends TimelineView {
  readonly owners: ReadonlySet<UserId>;
  /** Not loaded for public timelines and notifications, whose rules do not depend on follows. */
  readonly followees: ReadonlySet<UserId>;
  /** Keys of the hashtags that the viewer of a home follows. */
  readonly tags?: ReadonlySet<string>;
}

/** All subscriptions of one timeline. They show the same entries, however many subscriptions there are. */
export interface Audience {
  readonly timeline: Timeline;
  readonly view: AudienceView;
  /** Each stream with the position up to which it has everything already. */
  readonly streams: ReadonlyMap<FeedStream, Position>;
}

/** Whether the timeline shows the item. An item that is not loaded yet passes, and is checked again after loading. */
export function shows({ timeline, view }: Pick<Audience, 'timeline' | 'view'>, { entry, loaded, ownerId }: PostItem): boolean {
  if (!entry) return !loaded;
  // The posts of inactive authors are never loaded.
  const authorState = entry.row.limited ? 'limited' : 'active';
  if (timeline.kind === 'user') return showsOnProfile(view, entry, authorState);
  if (timeline.kind === 'public')
    return isListedFor(view, entry, authorState) && (timeline.tag === null || entry.hashtags.some(({ key }) => key === timeline.tag));
  if (view.owners.has(ownerId) && isMeantFor(view, entry, authorState) && showsInHome(view, entry, authorState)) return true;
  return view.tags !== undefined && showsByFollowedTag(view, entry, authorState, view.tags);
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

export function keyOf(timeline: Timeline): string {
  const { kind, viewerId } = timeline;
  const about = kind === 'user' ? timeline.ownerId : kind === 'public' ? timeline.tag : kind === 'list' ? timeline.listId : null;
  return `${kind}/${about ?? ''}/${viewerId ?? ''}`;
}
