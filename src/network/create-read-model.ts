import type { LogId } from '../events/ids.ts';
import type { Database } from '../projections/postgres/database.ts';
import { findGoneEntries, readHomeChangesHandOver, readHomeHandOver, readPublicHandOver, readUserHandOver } from './timelines/hand-over.ts';
import { readHomeTimeline } from './timelines/home.ts';
import { countNotifications, findNotifications, readNotifications } from './notifications/queries.ts';
import { findMarks, findMentions, findPostCounts, findPostIdAt, findPosts, findPostsOfAll, findReposts } from './posts/queries.ts';
import { findRelations, readUserLists } from './follows/queries.ts';
import { searchHashtags, searchPosts } from './search/queries.ts';
import { searchUsers } from './search/search-users.ts';
import { readAncestors, readThread } from './threads/queries.ts';
import { readHashtagTimeline, readMarkedPosts, readPublicTimeline, readReplies, readUserTimelines } from './timelines/queries.ts';
import { findCredentials, findUserByHandle, findUsersById } from './accounts/queries.ts';
import { findRunsById, readRuns, readTotals } from '../projections/statistics/queries.ts';
import { forNobody } from './posts/wanted-post.ts';
import type { ReadModel } from './read-model.ts';
import { projections } from './tables.ts';
import { positionsOf } from '../projections/runner/checkpoints.ts';

/** Each method is one statement, so that it is one snapshot. @throws {DatabaseUnavailable} from all of them. */
export function createReadModel(database: Database, logId: LogId): ReadModel {
  return {
    ...positionsOf(database, logId, projections),
    usersById: (ids) => findUsersById(database, ids),
    userByHandle: (handle) => findUserByHandle(database, handle),
    credentials: (handle) => findCredentials(database, handle),
    postsById: async (wanted) => (await findPosts(database, logId, wanted)).posts,
    postIdAt: (position) => findPostIdAt(database, position),
    postsAsOf: (ids) => findPosts(database, logId, forNobody(ids)),
    postsOfAllAsOf: (ids) => findPostsOfAll(database, logId, ids),
    countsOfPosts: (ids) => findPostCounts(database, ids),
    repostsAsOf: (reposts) => findReposts(database, logId, reposts),
    mentions: (viewer, posts) => findMentions(database, viewer, posts),
    relations: (viewer, others) => findRelations(database, viewer, others),
    marks: (viewer, posts) => findMarks(database, viewer, posts),
    homeTimeline: (viewer, range, own) => readHomeTimeline(database, logId, viewer, range, own),
    publicTimeline: (viewer, range) => readPublicTimeline(database, logId, viewer, range),
    hashtagTimeline: (viewer, tag, range) => readHashtagTimeline(database, logId, viewer, tag, range),
    likedPosts: (viewer, range) => readMarkedPosts(database, logId, 'likes', viewer, range),
    bookmarkedPosts: (viewer, range) => readMarkedPosts(database, logId, 'bookmarks', viewer, range),
    notifications: (recipient, range) => readNotifications(database, logId, recipient, range),
    notificationsAt: (wanted) => findNotifications(database, logId, wanted),
    goneEntries: (posts) => findGoneEntries(database, logId, posts),
    countNotifications: (recipient, after, max) => countNotifications(database, recipient, after, max),
    ancestors: (viewer, post, count) => readAncestors(database, logId, viewer, post, count),
    thread: (viewer, post, skip, count) => readThread(database, logId, viewer, post, skip, count),
    searchPosts: (viewer, search, range) => searchPosts(database, logId, viewer, search, range),
    searchUsers: (viewer, search, findMostFollowed) => searchUsers(database, logId, viewer, search, findMostFollowed),
    searchHashtags: (prefix) => searchHashtags(database, logId, prefix),
    userTimelines: (viewer, users, filter, range) => readUserTimelines(database, logId, viewer, users, filter, range),
    replies: (viewer, posts, range) => readReplies(database, logId, viewer, posts, range),
    userLists: (viewer, list, owners, range) => readUserLists(database, logId, viewer, list, owners, range),
    statistics: () => readTotals(database, logId),
    runs: (range) => readRuns(database, logId, range),
    runsById: (ids) => findRunsById(database, logId, ids),
    homeHandOver: (viewer, after, limit) => readHomeHandOver(database, logId, viewer, after, limit),
    homeChangesHandOver: (viewer, after, limit) => readHomeChangesHandOver(database, logId, viewer, after, limit),
    userHandOver: (viewer, owner, after, limit) => readUserHandOver(database, logId, viewer, owner, after, limit),
    publicHandOver: (viewer, tag, after, limit) => readPublicHandOver(database, logId, viewer, tag, after, limit),
  };
}
