import type { LogId, UserId } from '../../src/events/ids.ts';
import type { PageRange } from '../../src/projections/pages.ts';
import type { Database } from '../../src/projections/postgres/database.ts';
import { readReactedPosts } from '../../src/network/content/reactions/queries.ts';
import { readUserLists } from '../../src/network/graph/relationships/user-lists.ts';
import { searchPosts } from '../../src/network/feeds/search/queries.ts';
import { searchHashtags } from '../../src/network/feeds/search/search-hashtags.ts';
import { searchUsers } from '../../src/network/feeds/search/search-users.ts';
import { findPosts } from '../../src/network/content/posts/queries.ts';
import { readVisibleDescendantIds } from '../../src/network/content/threads/descendants.ts';
import type { PostId } from '../../src/network/model/values/post-id.ts';
import { readHashtagTimeline } from '../../src/network/feeds/timelines/hashtags.ts';
import { findCredentials, findUserByHandle } from '../../src/network/identity/accounts/queries.ts';
import { findRunsById, readRuns, readTotals } from '../../src/projections/statistics/queries.ts';
import { createReadModel } from '../../src/network/read-model.ts';
import { createTimelineReads } from '../../src/network/feeds/timelines/reads.ts';

export type Queries = ReturnType<typeof createQueries>;

/** The features' query functions, bound to one database, for tests that inspect the read model. */
export function createQueries(database: Database, logId: LogId) {
  return {
    ...createReadModel(database, logId),
    ...createTimelineReads(database, logId),
    userByHandle: findUserByHandle.bind(null, database),
    credentials: findCredentials.bind(null, database),
    hashtagTimeline: (viewer: UserId | null, tag: string, range: PageRange) =>
      readHashtagTimeline(database, logId, viewer, { anyOf: [tag] }, range),
    likedPosts: readReactedPosts.bind(null, database, logId, 'likes'),
    async thread(viewer: UserId | null, post: PostId, count: number) {
      const lookups = (await readVisibleDescendantIds(database, { viewer, post, count })).map((id) => ({ id, viewer }));
      return (await findPosts(database, logId, lookups)).filter((row) => row !== null);
    },
    searchPosts: searchPosts.bind(null, database, logId),
    searchUsers: searchUsers.bind(null, database, logId),
    searchHashtags: searchHashtags.bind(null, database, logId),
    userLists: readUserLists.bind(null, database, logId),
    statistics: readTotals.bind(null, database, logId),
    runs: readRuns.bind(null, database, logId),
    runsById: findRunsById.bind(null, database, logId),
  };
}
