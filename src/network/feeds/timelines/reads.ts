import type { LogId, UserId } from '../../../events/ids.ts';
import { readListCatchUp, readListTimeline } from '../lists/timeline.ts';
import type { Database } from '../../../projections/postgres/database.ts';
import {
  findRemovedEntries,
  readHomeChangesCatchUp,
  readHomeCatchUp,
  readPublicCatchUp,
  readUserCatchUp,
} from './subscriptions/queries.ts';
import { readHomeTimeline } from './home.ts';
import { findNotifications, readNotifications } from '../notifications/queries.ts';
import { findReposts } from '../../content/reactions/queries.ts';
import { findPostCounts } from '../../content/posts/queries.ts';
import { findNewFollowers } from '../../graph/follow-requests/queries.ts';
import { readPublicTimeline, readUserTimelines, readChannelTimeline } from './queries.ts';
import { findViewersWithPostInHome, findLastEdited } from '../../content/edits/queries.ts';
import { comparePositions, type Position } from '../../../events/position.ts';
import { findPostsToDeliver, findPostsToIndex, findRestoredEntries } from './log/queries.ts';
import { findRecipients, type Cause } from '../notifications/recipients.ts';

/** The queries behind timeline pages and the live feed. Tests replace them to control their results and timing. */
export type TimelineReads = ReturnType<typeof bindQueries>;

/** Each method reads one snapshot, and may throw `DatabaseUnavailable`. */
export function createTimelineReads(database: Database, logId: LogId): TimelineReads {
  return bindQueries(database, logId);
}

function bindQueries(database: Database, logId: LogId) {
  return {
    // Pages that memory cannot serve.
    homeTimeline: readHomeTimeline.bind(null, database, logId),
    listTimeline: readListTimeline.bind(null, database, logId),
    publicTimeline: readPublicTimeline.bind(null, database, logId),
    userTimelines: readUserTimelines.bind(null, database, logId),
    channelTimeline: readChannelTimeline.bind(null, database, logId),
    postCounts: findPostCounts.bind(null, database),
    // Catch-up queries for new subscribers.
    homeCatchUp: readHomeCatchUp.bind(null, database, logId),
    homeChangesCatchUp: readHomeChangesCatchUp.bind(null, database, logId),
    listCatchUp: readListCatchUp.bind(null, database, logId),
    userCatchUp: readUserCatchUp.bind(null, database, logId),
    publicCatchUp: readPublicCatchUp.bind(null, database, logId),
    notifications: readNotifications.bind(null, database, logId),
    // Data that events do not contain.
    postsToDeliver: findPostsToDeliver.bind(null, database, logId),
    postsToIndex: findPostsToIndex.bind(null, database, logId),
    repostsAsOf: findReposts.bind(null, database, logId),
    newFollowers: findNewFollowers.bind(null, database, logId),
    removedEntries: findRemovedEntries.bind(null, database, logId),
    restoredEntries: findRestoredEntries.bind(null, database, logId),
    notificationsAt: findNotifications.bind(null, database, logId),
    notificationRecipients: <Source extends Cause>(namespace: string, causes: readonly Source[], among: readonly UserId[]) =>
      findRecipients({ database, namespace }, causes, { among }),
    lastEdited: findLastEdited.bind(null, database),
    homesWith: findViewersWithPostInHome.bind(null, database),
  };
}

/**
 * Throws if a query ran at an earlier position than items that the read model had already applied. That happens when a database crash loses recent
 * transactions, and a missing row then does not mean that it was deleted.
 */
export function checkNotBehind(position: Position | null, items: readonly { readonly position: Position }[]): void {
  const behind = items.some((item) => position === null || comparePositions(position, item.position) < 0);
  if (behind) throw new Error('the read model has lost events that it had already applied');
}
