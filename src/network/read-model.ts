import { SharedLoader } from '../gateway/shared-loader.ts';
import type { UserId, LogId } from '../events/ids.ts';
import type { PostRow } from './model/rows/post-row.ts';
import type { UserRow } from './model/rows/user-row.ts';
import type { Database } from '../projections/postgres/database.ts';
import { findViewerReactions } from './content/reactions/queries.ts';
import { findPosts } from './content/posts/queries.ts';
import { findRelations } from './graph/relationships/queries.ts';
import { findUsersById } from './identity/accounts/queries.ts';
import { projections } from './tables.ts';
import { createPositions } from '../projections/runner/checkpoints.ts';
import type { PostLookup } from './model/rows/viewer-state.ts';
import type { ReadModel } from './model/ports/read-model.ts';

/** Implements the model's shared reads with the queries of the features that own the tables. */
export function createReadModel(database: Database, logId: LogId): ReadModel {
  return {
    ...createPositions(database, logId, projections),
    usersById: findUsersById.bind(null, database),
    postsById: findPosts.bind(null, database, logId),
    relations: findRelations.bind(null, database),
    reactions: findViewerReactions.bind(null, database),
  };
}

/** Batches the lookups of all requests in one turn of the event loop. Under load, a statement for each would double the cost of a like. */
export function shareReads(readModel: ReadModel): ReadModel {
  const users = new SharedLoader<UserId, UserRow | null>((ids) => readModel.usersById(ids));
  const posts = new SharedLoader<PostLookup, PostRow | null>((wanted) => readModel.postsById(wanted));
  return {
    ...readModel,
    usersById: (ids) => Promise.all(ids.map((id) => users.load(id))),
    postsById: (wanted) => Promise.all(wanted.map((each) => posts.load(each))),
  };
}
