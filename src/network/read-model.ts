import DataLoader from 'dataloader';
import type { UserId, LogId } from '../events/ids.ts';
import { sharedByRequests } from './model/shared-statement.ts';
import type { PostRow } from './model/post-row.ts';
import type { UserRow } from './model/user-row.ts';
import { readListCatchUp } from './feeds/lists/timeline.ts';
import type { Database } from '../projections/postgres/database.ts';
import {
  findGoneEntries,
  readHomeChangesCatchUp,
  readHomeCatchUp,
  readPublicCatchUp,
  readUserCatchUp,
} from './feeds/timelines/subscriptions/queries.ts';
import { readHomeTimeline } from './feeds/timelines/home.ts';
import { countNotifications, findNotifications, readNotifications } from './feeds/notifications/queries.ts';
import { findMarks, findReposts, readReactedPosts } from './content/reactions/queries.ts';
import { findMentions, findPostCounts, findPosts } from './content/posts/queries.ts';
import { findPostIdAt } from './content/posts/position-queries.ts';
import { findRelations } from './graph/relationships/queries.ts';
import { readUserLists } from './graph/relationships/user-lists.ts';
import { searchPosts } from './feeds/search/queries.ts';
import { findNotificationWarning } from './graph/filters/queries.ts';
import { searchHashtags } from './feeds/search/search-hashtags.ts';
import { searchUsers } from './feeds/search/search-users.ts';
import { findFollowsBegun } from './graph/follow-requests/queries.ts';
import { findFollowersOnlyReplies, findThreadIds, readAncestors, readThread, readReplies } from './content/threads/queries.ts';
import { readHashtagTimeline, readPublicTimeline, readUserTimelines } from './feeds/timelines/queries.ts';
import { findCredentials, findUserByHandle, findUsersById } from './identity/accounts/queries.ts';
import { findRunsById, readRuns, readTotals } from '../projections/statistics/queries.ts';
import { projections } from './tables.ts';
import { positionsOf } from '../projections/runner/checkpoints.ts';
import type { WantedPost } from './model/viewer-state.ts';
import { findHomesWith, findLastEdited } from './content/edits/queries.ts';
import { findToldOfPost } from './feeds/notifications/post-news.ts';
import { findPostsToDeliver, findPostsToIndex } from './feeds/timelines/log/queries.ts';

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
    postsById: findPosts.bind(null, database, logId),
    postIdAt: findPostIdAt.bind(null, database),
    postsAsOf: findPostsToDeliver.bind(null, database, logId),
    postsOfAllAsOf: findPostsToIndex.bind(null, database, logId),
    lastEdited: findLastEdited.bind(null, database),
    homesWith: findHomesWith.bind(null, database),
    toldOfPost: findToldOfPost.bind(null, database),
    countsOfPosts: findPostCounts.bind(null, database),
    repostsAsOf: findReposts.bind(null, database, logId),
    mentions: findMentions.bind(null, database),
    relations: findRelations.bind(null, database),
    followsBegun: findFollowsBegun.bind(null, database, logId),
    closedAnswers: findFollowersOnlyReplies.bind(null, database),
    marks: findMarks.bind(null, database),
    homeTimeline: readHomeTimeline.bind(null, database, logId),
    publicTimeline: readPublicTimeline.bind(null, database, logId),
    hashtagTimeline: readHashtagTimeline.bind(null, database, logId),
    likedPosts: readReactedPosts.bind(null, database, logId, 'likes'),
    bookmarkedPosts: readReactedPosts.bind(null, database, logId, 'bookmarks'),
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
    homeCatchUp: readHomeCatchUp.bind(null, database, logId),
    homeChangesCatchUp: readHomeChangesCatchUp.bind(null, database, logId),
    listCatchUp: readListCatchUp.bind(null, database, logId),
    userCatchUp: readUserCatchUp.bind(null, database, logId),
    publicCatchUp: readPublicCatchUp.bind(null, database, logId),
  };
}

/** What requests look for in one turn of the event loop is read together. Under load, a statement for each would cost as much as all else that a like does. */
export function shareReads(readModel: ReadModel): ReadModel {
  const users = new DataLoader<UserId, UserRow | null>((ids) => readModel.usersById(ids), sharedByRequests);
  const posts = new DataLoader<WantedPost, PostRow | null>((wanted) => readModel.postsById(wanted), sharedByRequests);
  return {
    ...readModel,
    usersById: (ids) => Promise.all(ids.map((id) => users.load(id))),
    postsById: (wanted) => Promise.all(wanted.map((each) => posts.load(each))),
  };
}
