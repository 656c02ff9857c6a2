import { userIdOf, type UserId } from '../../../../events/ids.ts';
import { comparePositions, type Position } from '../../../../events/position.ts';
import type { DomainEvent } from '../../../../events/event-types.ts';
import { PostItem } from './post-item.ts';
import { showsByFollowedTag } from '../rules.ts';
import type { Entry } from '../entry.ts';
import type { FeedItem } from '../../../model/live/feed-item.ts';
import { changedKeys } from '../../../content/edits/events.ts';
import { toTagKey } from '../../../graph/followed-tags/events.ts';
import type { ReplyPolicy } from '../../lists/events.ts';
import { SetsByKey, type SetView } from '../../../../platform/collections/large-collections.ts';
import { NotificationItem, Removal } from './items.ts';
import { otherUserOf, changesAccount, changesManagers } from '../../../model/live/account-events.ts';
import { changesPreferences, type DeliveryEvent } from './delivery-event.ts';
import { shows, stillShows, isHome, timelineKey, type Timeline, type FeedStream, type AudienceView, type Audience } from './timeline.ts';
import { isMutedOrBlocked } from '../../../visibility/accounts-policy.ts';
import { ownerOf } from '../../../content/posts/details.ts';
import { changesOldEntries } from '../log/events.ts';

interface MutableAudience extends Audience {
  readonly view: MutableView;
  readonly streams: Map<FeedStream, Position>;
}

interface MutableView extends AudienceView {
  readonly owners: Set<UserId>;
  readonly followees: Set<UserId>;
  tags?: Set<string>;
  hiddenRepostersAndChannels?: Set<UserId>;
  blockedDomains?: Set<string>;
  managedChannels?: Set<UserId>;
  isOwnerPrivate?: boolean | undefined;
  replyPolicy?: ReplyPolicy;
  readonly blocked: Set<UserId>;
  readonly blockedBy: Set<UserId>;
  readonly muted: Set<UserId>;
}

/**
 * Routes items to subscriptions. It tracks each viewer's relationships as of the event being delivered. The index cannot provide those: it
 * may be disabled or ahead, and it cannot list a user's followers.
 */
export class Audiences {
  readonly #byTimeline = new Map<string, MutableAudience>();
  readonly #byOwner = new SetsByKey<UserId, MutableAudience>();
  readonly #byViewer = new SetsByKey<UserId, MutableAudience>();
  /** The profiles that include their owner's posts in channels. */
  readonly #byAuthor = new SetsByKey<UserId, MutableAudience>();
  readonly #public = new Set<MutableAudience>();
  readonly #byTag = new SetsByKey<string, MutableAudience>();

  /** The audiences that may show a post. The result can be a live set, which changes with subscriptions and follows. */
  of({ ownerId, repost, tags, channelAuthorId }: Pick<PostItem, 'ownerId' | 'repost' | 'tags' | 'channelAuthorId'>): SetView<Audience> {
    const own = this.#byOwner.get(ownerId);
    const others = tags.flatMap((tag) => [...this.#byTag.get(tag)]).concat(channelAuthorId ? [...this.#byAuthor.get(channelAuthorId)] : []);
    return repost === null && this.#public.size + others.length > 0 ? new Set([...own, ...this.#public, ...others]) : own;
  }

  /** Applies the event to the viewers' relationships, and yields each item with each audience that receives it. */
  *route({ event, user, position, items, deleted }: DeliveryEvent, namespace: string): Generator<readonly [FeedItem, Audience]> {
    const viewers = this.applyRelationship(event, user);
    for (const viewerId of viewers) for (const audience of this.#byViewer.get(viewerId)) dropHidden(audience, position);
    if (event.type === 'AccountLocked' || event.type === 'AccountUnlocked')
      for (const audience of this.#byAuthor.get(user)) {
        audience.view.isOwnerPrivate = event.type === 'AccountLocked';
        dropHidden(audience, position);
      }
    for (const item of items) {
      if (item instanceof PostItem) {
        for (const audience of this.of(item)) if (shows(audience, item)) yield [item, audience];
      } else if (item instanceof NotificationItem) {
        for (const audience of this.#watching('notifications', item.recipient)) yield [item, audience];
      } else if (item instanceof Removal) {
        const { ownerId } = item.entry;
        const tagged = deleted?.ownerId === ownerId ? this.#followingTagsOf(deleted) : [];
        const own = this.#byOwner.get(ownerId);
        for (const audience of tagged.length > 0 ? new Set([...own, ...tagged]) : own)
          if (audience.timeline.kind === 'changes' && !audience.view.muted.has(ownerId)) yield [item, audience];
      } else if (event.type === 'PostEdited') {
        // Adding or removing a mention of a muted or blocked user can hide or reveal the post. An unnecessary reset is harmless.
        const mentionedIds = changedKeys(event).map((key) => userIdOf(key, namespace));
        for (const audience of this.#byOwner.get(ownerOf(event.details, user)))
          if (audience.timeline.kind === 'changes' && mentionedIds.some((id) => isMutedOrBlocked(audience.view, id)))
            yield [item, audience];
      } else if (changesOldEntries(event) && event.channelId) {
        for (const audience of this.#byOwner.get(event.channelId)) if (audience.timeline.kind === 'changes') yield [item, audience];
      } else if (changesAccount(event) || changesOldEntries(event)) {
        // Reposts can put any account into any timeline. These events are rare, so all timelines are reset.
        for (const audience of [...this.#byTimeline.values()]) if (audience.timeline.kind === 'changes') yield [item, audience];
      } else {
        for (const viewerId of viewers) for (const audience of this.#watching('changes', viewerId)) yield [item, audience];
      }
    }
  }

  /** Whether any subscriber may need the item, so that it is worth loading. */
  isNeeded(item: FeedItem): boolean {
    if (item instanceof NotificationItem) return this.#watching('notifications', item.recipient).length > 0;
    if (!(item instanceof PostItem)) return false;
    if (item.tags.some((tag) => this.#byTag.get(tag).size > 0)) return true;
    if (item.channelAuthorId && this.#byAuthor.get(item.channelAuthorId).size > 0) return true;
    return this.#byOwner.get(item.ownerId).size > 0 || (item.repost === null && this.#public.size > 0);
  }

  /**
   * Adds a stream that has already received everything up to `from`. Only the first stream of a timeline supplies the view. The view may be
   * ahead of the feed, which is safe because applying a relationship change is idempotent.
   */
  join(timeline: Timeline, stream: FeedStream, from: Position, view: AudienceView): void {
    const key = timelineKey(timeline);
    let audience = this.#byTimeline.get(key);
    if (audience === undefined) {
      const { viewerId, blocked, blockedBy, muted, followees, isOwnerPrivate, replyPolicy, channelReplies } = view;
      const owners = new Set<UserId>();
      const sets = {
        blocked: new Set(blocked),
        blockedBy: new Set(blockedBy),
        muted: new Set(muted),
        ...(view.managedChannels && { managedChannels: new Set(view.managedChannels) }),
        ...(view.blockedDomains && { blockedDomains: new Set(view.blockedDomains) }),
        ...(view.hiddenRepostersAndChannels && { hiddenRepostersAndChannels: new Set(view.hiddenRepostersAndChannels) }),
        // A home timeline's owners are its followees and the viewer, so one set serves as both.
        followees: isHome(timeline) ? owners : new Set(followees),
      };
      audience = {
        timeline,
        view: { viewerId, owners, isOwnerPrivate, channelReplies, ...sets, ...(replyPolicy && { replyPolicy }) },
        streams: new Map(),
      };
      this.#byTimeline.set(key, audience);
      if (viewerId !== null) this.#byViewer.add(viewerId, audience);
      for (const ownerId of view.owners) this.#addOwner(audience, ownerId);
      for (const tag of view.tags ?? []) this.#addTag(audience, tag);
      if (timeline.kind === 'public') this.#public.add(audience);
      if (timeline.kind === 'user' && timeline.includesChannels) this.#byAuthor.add(timeline.ownerId, audience);
    }
    audience.streams.set(stream, from);
  }

  leave(timeline: Timeline, stream: FeedStream): void {
    const key = timelineKey(timeline);
    const audience = this.#byTimeline.get(key);
    if (audience === undefined || !audience.streams.delete(stream) || audience.streams.size > 0) return;
    this.#byTimeline.delete(key);
    this.#public.delete(audience);
    if (timeline.kind === 'user') this.#byAuthor.remove(timeline.ownerId, audience);
    for (const tag of audience.view.tags ?? []) this.#removeTag(audience, tag);
    if (timeline.viewerId !== null) this.#byViewer.remove(timeline.viewerId, audience);
    for (const ownerId of [...audience.view.owners]) this.#removeOwner(audience, ownerId);
  }

  /** Undefined if the timeline has no subscribers. */
  find(timeline: Timeline): Audience | undefined {
    return this.#byTimeline.get(timelineKey(timeline));
  }

  /** Applies an event of the user `from`, and returns the viewers whose timelines it changed. */
  applyRelationship(event: DomainEvent, from: UserId): UserId[] {
    if (changesPreferences(event) || 'listId' in event) {
      for (const audience of this.#byViewer.get(from)) this.#applyPreference(audience, event);
      return [from];
    }
    if (changesManagers(event)) {
      for (const { view } of this.#watching('user', event.userId))
        if (event.type === 'ChannelManagerAdded') (view.managedChannels ??= new Set()).add(from);
        else view.managedChannels?.delete(from);
      return [event.userId];
    }
    const to = otherUserOf(event);
    if (to === undefined) return [];
    for (const audience of this.#byViewer.get(from)) {
      const { timeline, view } = audience;
      const follows = event.type === 'UserFollowed' && !view.blocked.has(to) && !view.blockedBy.has(to);
      if (follows) view.followees.add(to);
      if (follows && isHome(timeline)) this.#addOwner(audience, to);
      if (event.type === 'UserUnfollowed') this.#endFollow(audience, to);
      if (event.type === 'FollowOptionChosen' && event.on) (view.hiddenRepostersAndChannels ??= new Set()).add(to);
      if (event.type === 'FollowOptionChosen' && !event.on) view.hiddenRepostersAndChannels?.delete(to);
      if (event.type === 'UserBlocked') this.#block(audience, view.blocked, to);
      if (event.type === 'UserUnblocked') view.blocked.delete(to);
      if (event.type === 'UserMuted') view.muted.add(to);
      if (event.type === 'UserUnmuted') view.muted.delete(to);
    }
    for (const audience of this.#byViewer.get(to)) {
      if (event.type === 'UserBlocked') this.#block(audience, audience.view.blockedBy, from);
      if (event.type === 'UserUnblocked') audience.view.blockedBy.delete(from);
    }
    return event.type === 'UserBlocked' || event.type === 'UserUnblocked' ? [from, to] : [from];
  }

  #watching(kind: Timeline['kind'], viewerId: UserId): MutableAudience[] {
    return [...this.#byViewer.get(viewerId)].filter(({ timeline }) => timeline.kind === kind);
  }

  /** A block also ends the follow. */
  #block(audience: MutableAudience, blocks: Set<UserId>, otherId: UserId): void {
    blocks.add(otherId);
    this.#endFollow(audience, otherId);
  }

  #endFollow(audience: MutableAudience, otherId: UserId): void {
    audience.view.hiddenRepostersAndChannels?.delete(otherId);
    audience.view.followees.delete(otherId);
    if (audience.timeline.kind !== 'user') this.#removeOwner(audience, otherId);
  }

  /** Applies a change to the viewer's blocked domains, followed hashtags or lists. */
  #applyPreference(audience: MutableAudience, event: DomainEvent): void {
    const { timeline, view } = audience;
    if (event.type === 'DomainBlocked') (view.blockedDomains ??= new Set()).add(event.domain);
    if (event.type === 'DomainUnblocked') view.blockedDomains?.delete(event.domain);
    if (event.type === 'TagFollowed') this.#addTag(audience, toTagKey(event.tag));
    if (event.type === 'TagUnfollowed') this.#removeTag(audience, toTagKey(event.tag));
    if (timeline.kind !== 'list' || !('listId' in event) || event.listId !== timeline.listId) return;
    if (event.type === 'ListMemberAdded' && (event.memberId === view.viewerId || view.followees.has(event.memberId)))
      this.#addOwner(audience, event.memberId);
    if (event.type === 'ListMemberRemoved') this.#removeOwner(audience, event.memberId);
    if (event.type === 'ListReplyPolicyChanged') view.replyPolicy = event.replyPolicy;
    if (event.type === 'ListDeleted') for (const ownerId of view.owners) this.#removeOwner(audience, ownerId);
  }

  #followingTagsOf(post: Entry): MutableAudience[] {
    return post.tagKeys
      .flatMap((key) => [...this.#byTag.get(key)])
      .filter(({ view }) => showsByFollowedTag(view, post, 'active', view.tags!));
  }

  #addTag(audience: MutableAudience, tag: string): void {
    if (!isHome(audience.timeline)) return;
    (audience.view.tags ??= new Set()).add(tag);
    this.#byTag.add(tag, audience);
  }

  #removeTag(audience: MutableAudience, tag: string): void {
    audience.view.tags?.delete(tag);
    this.#byTag.remove(tag, audience);
  }

  #addOwner(audience: MutableAudience, ownerId: UserId): void {
    audience.view.owners.add(ownerId);
    this.#byOwner.add(ownerId, audience);
  }

  #removeOwner(audience: MutableAudience, ownerId: UserId): void {
    audience.view.owners.delete(ownerId);
    this.#byOwner.remove(ownerId, audience);
  }
}

/** Removes queued items that a slow subscriber may no longer see. */
function dropHidden(audience: Audience, changedAt: Position): void {
  for (const [stream, from] of audience.streams) {
    if (comparePositions(changedAt, from) > 0) stream.drop((item) => !stillShows(audience, item));
  }
}
