import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { comparePositions, type Position } from '../../../../events/position.ts';
import type { CatchUp, ChangesCatchUp } from './queries.ts';
import type { PostItem } from './post-item.ts';
import type { FeedItem } from '../../../model/live/feed-item.ts';
import { NotificationItem, Reset, toRemovals } from './items.ts';
import type { AudienceView, Timeline } from './timeline.ts';
import type { TimelineReads } from '../reads.ts';
import type { ResolvedPost } from '../../../model/rows/resolved-post.ts';

/** A new subscriber's initial state, from one snapshot of the read model. */
export interface Snapshot {
  /** Null before the first event. */
  readonly position: Position | null;
  readonly view: AudienceView;
  /** The items after the cursor, oldest first. More than `resumeEntriesMax` means that the cursor is too old. */
  readonly missed: readonly FeedItem[];
}

/** Reads what a subscription to `timeline` has missed since `after`. */
export async function readSnapshot(
  readModel: TimelineReads,
  toItem: (post: ResolvedPost, readAt: Position) => PostItem,
  timeline: Timeline,
  after: Position,
): Promise<Snapshot> {
  const limit = limits.resumeEntriesMax;
  const { viewerId, filter } = timeline;
  const needsFollowees = timeline.kind === 'user' || timeline.kind === 'list' || (timeline.kind === 'public' && timeline.includesChannels);
  const toSnapshot = (found: CatchUp, owners: Iterable<UserId>, otherItems: readonly FeedItem[] = []): Snapshot => {
    const { position } = found;
    const posts = position === null ? [] : found.entries.map((post) => toItem(post, position));
    const view = {
      ...createView(viewerId, owners, found),
      ...(needsFollowees && { followees: new Set(found.followees) }),
      ...(found.hiddenRepostersAndChannels && { hiddenRepostersAndChannels: new Set(found.hiddenRepostersAndChannels) }),
      ...(found.blockedDomains && { blockedDomains: new Set(found.blockedDomains) }),
      ...(found.managedChannels && { managedChannels: new Set(found.managedChannels) }),
      ...('channelReplies' in timeline && { channelReplies: timeline.channelReplies }),
      ...(found.isOwnerPrivate && { isOwnerPrivate: true }),
      ...(found.tags && { tags: new Set(found.tags) }),
    };
    return { position, view, missed: sortByPosition([...posts, ...otherItems]) };
  };
  const toChanges = (found: ChangesCatchUp, owners: readonly UserId[]): Snapshot => {
    // A reset makes individual changes unnecessary.
    if (found.reset && found.position !== null) return { ...toSnapshot(found, owners), missed: [new Reset(found.position)] };
    return toSnapshot(found, owners, toRemovals(found.gone));
  };
  switch (timeline.kind) {
    case 'home': {
      const found = await readModel.homeCatchUp(timeline.viewerId, after, limit, { ...timeline, ...filter });
      return toSnapshot(found, [timeline.viewerId, ...found.followees]);
    }
    case 'changes': {
      const found = await readModel.homeChangesCatchUp(timeline.viewerId, after, limit, { ...timeline, ...filter });
      return toChanges(found, [timeline.viewerId, ...found.followees]);
    }
    case 'list': {
      const found = await readModel.listCatchUp(timeline.viewerId, timeline.listId, after, limit);
      const snapshot = toSnapshot(found, found.members);
      return { ...snapshot, view: { ...snapshot.view, replyPolicy: found.replyPolicy } };
    }
    case 'user': {
      const { ownerId, includesChannels } = timeline;
      return toSnapshot(await readModel.userCatchUp(viewerId, ownerId, after, limit, { ...filter, includesChannels }), [ownerId]);
    }
    case 'public':
      return toSnapshot(await readModel.publicCatchUp(viewerId, timeline.tag, after, limit, timeline), []);
    case 'notifications': {
      const { position, rows } = await readModel.notifications(
        timeline.viewerId,
        { take: 'last', count: limit + 1, before: after, isOneWay: true },
        { kinds: timeline.kinds },
      );
      return { position, view: createView(viewerId, []), missed: rows.toReversed().map((row) => NotificationItem.of(row, timeline.kinds)) };
    }
  }
}

type ViewerRelations = Pick<CatchUp, 'blocked' | 'blockedBy' | 'muted'>;

function createView(
  viewerId: UserId | null,
  owners: Iterable<UserId>,
  { blocked, blockedBy, muted }: ViewerRelations = { blocked: [], blockedBy: [], muted: [] },
): AudienceView {
  return {
    viewerId,
    owners: new Set(owners),
    followees: new Set(),
    blocked: new Set(blocked),
    blockedBy: new Set(blockedBy),
    muted: new Set(muted),
  };
}

function sortByPosition(items: readonly FeedItem[]): FeedItem[] {
  return items.toSorted((a, b) => comparePositions(a.position, b.position));
}
