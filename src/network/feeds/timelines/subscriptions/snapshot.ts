import type { Position } from '../../../../events/position.ts';
import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { comparePositions } from '../../../../events/position.ts';
import type { CatchUp } from './queries.ts';
import type { PostItem } from './post-item.ts';
import type { FeedItem } from '../../../model/live/feed-item.ts';
import { NotificationItem, Reset, removalsOf } from './items.ts';
import type { AudienceView, Timeline } from './timeline.ts';
import type { TimelineReads } from '../reads.ts';
import type { ResolvedPost } from '../../../model/resolved-post.ts';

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
  postOf: (post: ResolvedPost, readAt: Position) => PostItem,
  timeline: Timeline,
  after: Position,
): Promise<Snapshot> {
  const limit = limits.resumeEntriesMax;
  const { viewerId } = timeline;
  const snapshotOf = (found: CatchUp, owners: Iterable<UserId>, more: readonly FeedItem[] = []): Snapshot => {
    const { position } = found;
    const posts = position === null ? [] : found.entries.map((post) => postOf(post, position));
    const view = {
      ...viewOf(viewerId, owners, found),
      ...((timeline.kind === 'user' || timeline.kind === 'list') && { followees: new Set(found.followees) }),
      ...(found.tags && { tags: new Set(found.tags) }),
    };
    return { position, view, missed: inOrder([...posts, ...more]) };
  };
  switch (timeline.kind) {
    case 'home': {
      const found = await readModel.homeCatchUp(timeline.viewerId, after, limit);
      return snapshotOf(found, [timeline.viewerId, ...found.followees]);
    }
    case 'changes': {
      const found = await readModel.homeChangesCatchUp(timeline.viewerId, after, limit);
      const owners = [timeline.viewerId, ...found.followees];
      // A reset makes individual changes unnecessary.
      if (found.reset && found.position !== null) return { ...snapshotOf(found, owners), missed: [new Reset(found.position)] };
      return snapshotOf(found, owners, removalsOf(found.gone));
    }
    case 'list': {
      const found = await readModel.listCatchUp(timeline.viewerId, timeline.listId, after, limit);
      const snapshot = snapshotOf(found, found.members);
      return { ...snapshot, view: { ...snapshot.view, replyPolicy: found.replyPolicy } };
    }
    case 'user':
      return snapshotOf(await readModel.userCatchUp(viewerId, timeline.ownerId, after, limit), [timeline.ownerId]);
    case 'public':
      return snapshotOf(await readModel.publicCatchUp(viewerId, timeline.tag, after, limit), []);
    case 'notifications': {
      const { position, rows } = await readModel.notifications(timeline.viewerId, { take: 'last', count: limit + 1, before: after });
      return { position, view: viewOf(viewerId, []), missed: rows.toReversed().map((row) => NotificationItem.of(row)) };
    }
  }
}

type ViewerRelations = Pick<CatchUp, 'blocked' | 'blockedBy' | 'muted'>;

function viewOf(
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

function inOrder(items: readonly FeedItem[]): FeedItem[] {
  return items.toSorted((a, b) => comparePositions(a.position, b.position));
}
