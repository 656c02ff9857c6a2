import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import { listPinnedPosts, pinPost, unpinPost } from '../../content/pins/service.ts';
import type { PostId } from '../../model/post-id.ts';
import type { RemoteActor } from '../actors/actor.ts';
import { findActorById } from '../actors/queries.ts';
import { refreshActor } from '../actors/resolve.ts';
import type { ActivityHandler } from '../actors/incoming.ts';
import { findRemoteObjects } from '../objects/queries.ts';
import { documentOf, documentsOf, hasType, haveSameOrigin, hostOf, isUri, listOf, uriOf, urisOf } from '../protocol/document.ts';
import { remoteContext, type FederatingServices } from '../server/services.ts';
import { enqueueTasks, ignoreFetchFailure, type Task } from '../tasks/task.ts';
import { createBudget, fetchPost, storeFetched } from './fetch-post.ts';
import { syncPosts } from './tasks.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/live-schema.ts';
import { hasRecentPinChange } from '../tasks/recheck.ts';

const pagesMax = 4;

/** The first items of a collection. Its pages must be on the server of `owner`. */
async function readCollection({ federation }: FederatingServices, collection: unknown, owner: string): Promise<unknown[]> {
  const items: unknown[] = [];
  let next = collection;
  for (let pages = 0; pages < pagesMax && items.length < limits.remoteBackfillMax; pages += 1) {
    const page =
      isUri(next) && haveSameOrigin(next, owner) ? await federation.client.fetchDocument(next).catch(ignoreFetchFailure) : documentOf(next);
    if (page === undefined) break;
    items.push(...listOf(page['orderedItems'] ?? page['items']).slice(0, limits.remoteBackfillMax - items.length));
    next = page['next'] ?? (pages === 0 ? page['first'] : undefined);
  }
  return items;
}

async function syncUnknown(services: FederatingServices, uris: readonly string[]): Promise<void> {
  for (const uri of uris) if ((await findRemoteObjects(services.database, uri)).length === 0) await syncPosts(services, [uri]);
}

/**
 * The posts whose edits and deletions nobody would deliver. Those that address a local user are left out, because a server that hides them behind
 * status 404 would make them look deleted.
 */
async function findUnwatchedInThread(db: Queryable, id: PostId): Promise<string[]> {
  const text = `with thread as (select coalesce((select thread_id from ${live}.thread_links where post_id = $1), $1) as id)
    select uri from (table thread union all select post_id from ${live}.thread_links where thread_id = (table thread)) members
    join ${live}.posts using (id) join ${live}.remote_objects using (id)
    where not exists (select from ${live}.follows where followee = posts.author_id)
      and not exists (select from ${live}.mentions where post_id = posts.id and strpos(handle, '@') = 0)
      and not exists (select from ${live}.users where users.id = parent_author_id and host is null)
    order by id = $1 desc, random() limit ${limits.remoteBackfillMax}`;
  return (await db.query<{ uri: string }>({ text, values: [id] })).map(({ uri }) => uri);
}

/** Updates a post and its thread, and fetches the replies that its server lists. */
export const fetchRepliesTask: Task<string> = {
  name: 'fetch replies',
  async run(services, uri, attempt) {
    const [known] = await findRemoteObjects(services.database, uri);
    const unwatched = known && attempt === 1 ? await findUnwatchedInThread(services.database, known.id) : [];
    await syncPosts(
      services,
      unwatched.filter((each) => each !== uri),
    );
    const document = await services.federation.client.fetchDocument(uri).catch(async (error: unknown) => {
      // That task decides whether the failure means a deletion.
      if (unwatched.includes(uri)) await syncPosts(services, [uri]);
      throw error;
    });
    await storeFetched(services, document, createBudget(true));
    await syncUnknown(services, urisOf(await readCollection(services, document['replies'], uri)));
  },
};

/** Updates a profile, and fetches its pinned and latest posts. */
export const fetchProfileTask: Task<UserId> = {
  name: 'fetch profile',
  async run(services, userId) {
    const actor = await findActorById(services.database, userId);
    const document = actor && !actor.isSuspended && (await refreshActor(services, actor));
    if (!document) return;
    await syncPins(services, actor);
    const created = documentsOf(await readCollection(services, document['outbox'], actor.uri)).filter((each) => hasType(each, 'Create'));
    // Replies would bring their whole threads.
    await syncUnknown(services, urisOf(created.map(({ object }) => object).filter((object) => !documentOf(object)?.['inReplyTo'])));
  },
};

export function fetchProfile(services: FederatingServices, { userId, uri }: RemoteActor): Promise<void> {
  return enqueueTasks(services, fetchProfileTask, [{ input: userId, host: hostOf(uri), userId }]);
}

async function syncPins(services: FederatingServices, actor: RemoteActor): Promise<void> {
  const featured = actor.featuredUri && (await services.federation.client.fetchDocument(actor.featuredUri).catch(ignoreFetchFailure));
  if (!featured || (await hasRecentPinChange(services, hostOf(actor.uri), actor.userId))) return;
  const [context, budget, wanted] = [remoteContext(services, actor), createBudget(true), new Array<PostId>()];
  for (const uri of urisOf(await readCollection(services, featured, actor.uri)).slice(0, limits.pinsMax)) {
    const id = await fetchPost(services, uri, budget).catch(ignoreFetchFailure);
    if (id) wanted.unshift(id);
  }
  for (const { id } of await listPinnedPosts(context, actor.userId)) if (!wanted.includes(id)) await unpinPost(context, { id });
  for (const id of wanted) await pinPost(context, { id });
}

/** Add and Remove have no order, so the collection itself is fetched. */
export const handlePinChange: ActivityHandler = async ({ services, activity, known }) => {
  if (known && uriOf(activity['target']) === known.featuredUri) await fetchProfile(services, known);
  return true;
};
