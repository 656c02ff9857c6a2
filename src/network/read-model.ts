import { readListHandOver } from './feeds/lists/timeline.ts';
import type { LogId } from '../events/ids.ts';
import type { Database } from '../projections/postgres/database.ts';
import {
  findGoneEntries,
  readHomeChangesHandOver,
  readHomeHandOver,
  readPublicHandOver,
  readUserHandOver,
} from './feeds/timelines/hand-over.ts';
import { readHomeTimeline } from './feeds/timelines/home.ts';
import { countNotifications, findNotifications, readNotifications } from './feeds/notifications/queries.ts';
import { findMarks, findReposts } from './content/reactions/queries.ts';
import { findMentions, findPostCounts, findPostIdAt, findPosts, findPostsOfAll, findPostsToPush } from './content/posts/queries.ts';
import { findRelations, readUserLists } from './graph/follows/queries.ts';
import { searchPosts } from './feeds/search/queries.ts';
import { findNotificationWarning } from './graph/filters/queries.ts';
import { searchHashtags } from './feeds/search/search-hashtags.ts';
import { searchUsers } from './feeds/search/search-users.ts';
import { findFollowsBegun } from './graph/follow-requests/queries.ts';
import { findClosedAnswers, findThreadIds, readAncestors, readThread } from './content/threads/queries.ts';
import { readHashtagTimeline, readMarkedPosts, readPublicTimeline, readReplies, readUserTimelines } from './feeds/timelines/queries.ts';
import { findCredentials, findUserByHandle, findUsersById } from './identity/accounts/queries.ts';
import { findRunsById, readRuns, readTotals } from '../projections/statistics/queries.ts';
import { projections } from './tables.ts';
import { positionsOf } from '../projections/runner/checkpoints.ts';
import type { WantedPost } from './content/posts/queries.ts';
import { findHomesWith, findLastEdited } from './content/edits/queries.ts';
import { findToldOfPost } from './feeds/notifications/post-news.ts';

// The queries that several subjects share. Rows are plain and immutable; times are milliseconds since the epoch.
// `viewer` is who looks, null for nobody: what a block or mute hides from the viewer is left out.

export type ReadModel = ReturnType<typeof createReadModel>;

/** Each method reads one snapshot. @throws {DatabaseUnavailable} from all of them. */
export function createReadModel(database: Database, logId: LogId) {
  return {
    ...positionsOf(database, logId, projections),
    usersById: findUsersById.bind(null, database),
    userByHandle: findUserByHandle.bind(null, database),
    credentials: findCredentials.bind(null, database),
    postsById: async (wanted: readonly WantedPost[]) => (await findPosts(database, logId, wanted)).posts,
    postIdAt: findPostIdAt.bind(null, database),
    postsAsOf: findPostsToPush.bind(null, database, logId),
    postsOfAllAsOf: findPostsOfAll.bind(null, database, logId),
    lastEdited: findLastEdited.bind(null, database),
    homesWith: findHomesWith.bind(null, database),
    toldOfPost: findToldOfPost.bind(null, database),
    countsOfPosts: findPostCounts.bind(null, database),
    repostsAsOf: findReposts.bind(null, database, logId),
    mentions: findMentions.bind(null, database),
    relations: findRelations.bind(null, database),
    followsBegun: findFollowsBegun.bind(null, database, logId),
    closedAnswers: findClosedAnswers.bind(null, database),
    marks: findMarks.bind(null, database),
    homeTimeline: readHomeTimeline.bind(null, database, logId),
    publicTimeline: readPublicTimeline.bind(null, database, logId),
    hashtagTimeline: readHashtagTimeline.bind(null, database, logId),
    likedPosts: readMarkedPosts.bind(null, database, logId, 'likes'),
    bookmarkedPosts: readMarkedPosts.bind(null, database, logId, 'bookmarks'),
    notifications: readNotifications.bind(null, database, logId),
    notificationsAt: findNotifications.bind(null, database, logId),
    goneEntries: findGoneEntries.bind(null, database, logId),
    countNotifications: countNotifications.bind(null, database),
    ancestors: readAncestors.bind(null, database, logId),
    threadIds: findThreadIds.bind(null, database),
    thread: readThread.bind(null, database, logId),
    notificationWarning: findNotificationWarning.bind(null, database),
    searchPosts: searchPosts.bind(null, database, logId),
    searchUsers: searchUsers.bind(null, database, logId),
    searchHashtags: searchHashtags.bind(null, database, logId),
    userTimelines: readUserTimelines.bind(null, database, logId),
    replies: readReplies.bind(null, database, logId),
    userLists: readUserLists.bind(null, database, logId),
    statistics: readTotals.bind(null, database, logId),
    runs: readRuns.bind(null, database, logId),
    runsById: findRunsById.bind(null, database, logId),
    homeHandOver: readHomeHandOver.bind(null, database, logId),
    homeChangesHandOver: readHomeChangesHandOver.bind(null, database, logId),
    listHandOver: readListHandOver.bind(null, database, logId),
    userHandOver: readUserHandOver.bind(null, database, logId),
    publicHandOver: readPublicHandOver.bind(null, database, logId),
  };
}
