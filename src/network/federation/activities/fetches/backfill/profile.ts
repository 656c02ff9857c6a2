import { limits } from '../../../../../config/limits.ts';
import { addCommunityPost, setCommunityPins } from '../../../../content/remote-community-posts/queries.ts';
import { listPinnedPosts, pinPost, unpinPost } from '../../../../content/pins/service.ts';
import type { PostId } from '../../../../model/values/post-id.ts';
import type { RemoteActor } from '../../../stores/actors/actor.ts';
import { refreshActor } from '../../../stores/actors/resolve.ts';
import { documentOf, documentsOf, hasType, haveSameOrigin, hostOf, uriOf, urisOf, type Document } from '../../../protocol/document.ts';
import { saveUserCounts } from '../../../stores/remote-content/save-counts.ts';
import { contextFor, remoteContext } from '../../../server/services.ts';
import { hasRecentPinChange } from '../../../delivery/tasks/recheck.ts';
import type { Listing, OutboxStep } from './plan.ts';
import { readPage, type Round } from './round.ts';

/**
 * Updates a profile and its counts.
 * @throws {FetchFailed} so that the task is retried if the server does not respond.
 */
export async function refreshAccount(round: Round, actor: RemoteActor, withPosts: boolean): Promise<void> {
  const document = await round.ask(actor.uri, () => refreshActor(round.services, actor));
  if (document === undefined) return;
  const load = async (value: unknown): Promise<Document | undefined> => {
    const uri = uriOf(value);
    return documentOf(value) ?? (uri && haveSameOrigin(uri, actor.uri) ? round.fetch(uri) : undefined);
  };
  const [followers, following, outbox] = await Promise.all(['followers', 'following', 'outbox'].map((name) => load(document[name])));
  await saveUserCounts(round.services.database, actor.userId, { followers, following, outbox });
  if (!withPosts) return;
  const start = listOutbox(outbox, actor, hasType(document, 'Group'));
  round.plan.steps.push({ type: 'outbox', ...start, wanted: limits.remoteBackfillMax, depth: 0, skipsKnown: false }, { type: 'pins' });
}

/** Takes one post or one page from the outbox. */
export async function readOutbox(round: Round, actor: RemoteActor, step: OutboxStep): Promise<void> {
  const { plan, services } = round;
  const {
    uris: [uri, ...rest],
    next,
    wanted,
    depth,
  } = step;
  if (depth >= limits.backfillProfilePostsMax || (uri === undefined && next === undefined)) return;
  if (wanted === 0) return void (plan.older = { ...step, wanted: limits.remoteBackfillMax, skipsKnown: true });
  const group = await isGroup(round, actor);
  if (uri === undefined) {
    // A page counts towards the depth, so that endless empty pages end too.
    const page = await round.fetch(next!);
    if (page) plan.steps.unshift({ ...step, ...listOutbox(page, actor, group), depth: depth + 1 });
    return;
  }
  const known = await round.findKnown(uri);
  const id = known ?? (await round.store(uri));
  const isListed = group && id !== undefined && (await addCommunityPost(services.database, actor.userId, id));
  if (isListed && known) round.found += 1;
  const isSkipped = known !== undefined && !isListed && step.skipsKnown;
  plan.steps.unshift({ ...step, uris: rest, wanted: isSkipped ? wanted : wanted - 1, depth: depth + 1 });
}

/** Replies are left out, because they would bring their whole threads. A person's reposts are too, because they would be new in timelines. */
function listOutbox(collection: unknown, actor: RemoteActor, group: boolean): Listing {
  const { items, next } = readPage(collection, actor.uri);
  const posts = documentsOf(items.slice(0, limits.backfillProfilePostsMax)).flatMap((activity) => {
    const isAnnounced = group && hasType(activity, 'Announce');
    const inner = isAnnounced ? documentOf(activity['object']) : activity;
    if (hasType(inner, 'Create')) return [inner!['object']];
    return isAnnounced && inner?.['object'] === undefined ? [activity['object']] : [];
  });
  const uris = urisOf(posts.filter((post) => !documentOf(post)?.['inReplyTo']));
  return { uris: uris.filter((uri) => group || haveSameOrigin(uri, actor.uri)), next };
}

export async function syncPins(round: Round, actor: RemoteActor): Promise<void> {
  const featured = actor.featuredUri && (await round.fetch(actor.featuredUri));
  if (!featured || (await hasRecentPinChange(round.services, hostOf(actor.uri), actor.userId))) return;
  const { items, next } = readPage(featured, actor.uri);
  const page = items.length === 0 && next !== undefined ? await round.fetch(next) : featured;
  if (page === undefined) return;
  const wanted: PostId[] = [];
  for (const uri of urisOf(readPage(page, actor.uri).items).slice(0, limits.pinsMax)) {
    const id = (await round.findKnown(uri)) ?? (await round.store(uri));
    if (id) wanted.push(id);
  }
  if (await isGroup(round, actor)) return setCommunityPins(round.services.database, actor.userId, wanted);
  const context = remoteContext(round.services, actor);
  for (const { id } of await listPinnedPosts(context, actor.userId)) if (!wanted.includes(id)) await unpinPost(context, { id });
  for (const id of wanted.toReversed()) await pinPost(context, { id });
}

async function isGroup({ services }: Round, { userId }: RemoteActor): Promise<boolean> {
  return (await contextFor(services, null).loaders.users.load(userId))?.remote?.group === true;
}
