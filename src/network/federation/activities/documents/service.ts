import type { UserId } from '../../../../events/ids.ts';
import { listPinnedPosts } from '../../../content/pins/service.ts';
import { getUserTimeline } from '../../../feeds/timelines/service.ts';
import { isLocalOnly } from '../../../identity/privacy/reach.ts';
import { findPost, findRegistered, readUserId } from '../../../model/lookups.ts';
import { parsePostId } from '../../../model/values/post-id.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import { keyOf, type UserRow } from '../../../model/rows/user-row.ts';
import { actorUri } from '../../protocol/local-uris.ts';
import { findFederatedUser, findSuspendedUser, wasDeletedUser } from '../../server/local-users.ts';
import { contextFor, type FederatingServices } from '../../server/services.ts';
import { writeActor } from './actor.ts';
import { wrap } from './content.ts';
import { writePost } from './post.ts';
import { parseMessageId } from '../../../messaging/direct-messages/events.ts';
import { writeMessage } from './message.ts';
import { findPostIdAt } from '../../../content/posts/position-queries.ts';
import { writeDepartingActor, writeSuspendedActor } from './empty-actor.ts';
import { explainMissingPost } from './missing.ts';
import { findActorById } from '../../stores/actors/queries.ts';
import { watchFormerFollowers } from '../../delivery/outbox/audience.ts';
import { hostOf, type Document } from '../../protocol/document.ts';
import { isCustomAudience } from '../../../model/values/audience.ts';
import { isImported } from '../../delivery/outbox/publisher.ts';

/** What other servers can fetch. `gone` means status 410, `hidden` 403, `held` 503 and undefined 404. */
export type Served = Document | 'gone' | 'hidden' | 'held' | undefined;

const outboxSize = 20;

export async function getActor(services: FederatingServices, key: string): Promise<Document | 'gone' | undefined> {
  const user = await findFederatedUser(services, key);
  if (user) return writeActor(services, user);
  return (await wasDeletedUser(services, key)) ? 'gone' : writeSuspendedActor(services, key);
}

/** Like `getActor`, for a server that may be verifying an activity. */
export async function getFetchedActor(services: FederatingServices, key: string, userAgent: string | undefined): Promise<Served> {
  const actor = await getActor(services, key);
  return typeof actor === 'object' ? actor : ((await writeDepartingActor(services, key, userAgent)) ?? actor);
}

/** Like `getFetchedActor`, for the handle in a profile's URL. */
export async function getActorByHandle(services: FederatingServices, handle: string, userAgent: string | undefined): Promise<Served> {
  const id = await readUserId(handle, services);
  const [key] = await findRegistered(services, id ? [id] : []);
  return key && getFetchedActor(services, key, userAgent);
}

export const collectionNames = ['outbox', 'featured', 'followers', 'following'] as const;

/** Followers and followed users are given as numbers only. Posts are listed only if everyone can see them. */
export async function getCollection(
  services: FederatingServices,
  key: string,
  collection: (typeof collectionNames)[number],
  reader: UserId | null,
): Promise<Served> {
  const user = await findFederatedUser(services, key);
  if (user === undefined) return (await findSuspendedUser(services, key)) && 'hidden';
  const head = { id: `${actorUri(services.federation.origin, keyOf(user))}/${collection}`, type: 'OrderedCollection' };
  if (collection === 'followers') return { ...head, totalItems: user.followerCount };
  if (collection === 'following') return { ...head, totalItems: user.followingCount };

  const listed = await (collection === 'outbox' ? listRecentPosts(services, user) : listPinnedPosts(contextFor(services, null), user.id));
  const { posts } = contextFor(services, reader).loaders;
  const visible = (await Promise.all(listed.map(({ id }) => posts.load(id)))).filter((post) => post !== null);
  const notes = await Promise.all(visible.map((post) => writePost(services, post)));
  if (collection === 'featured') return { ...head, totalItems: notes.length, orderedItems: notes };
  return { ...head, totalItems: user.postCount, orderedItems: notes.map((note) => wrap('Create', note)) };
}

/** Some servers show a new follower the outbox, so it has nothing imported and nothing from before federation. */
async function listRecentPosts(services: FederatingServices, user: UserRow): Promise<PostRow[]> {
  const { edges } = await getUserTimeline(contextFor(services, null), user.id, {
    first: outboxSize,
    reposts: false,
    includeChannels: false,
  });
  return edges.map(({ node }) => node).filter((post) => !isImported(post) && post.position.commit > services.federation.firstCommit);
}

/** `reader` is the remote user who signed the request. */
export async function getObject(services: FederatingServices, id: string, reader: UserId | null): Promise<Served> {
  const postId = parsePostId(id);
  if (postId === undefined) return undefined;
  const post = await findPost(postId, contextFor(services, reader));
  if (post === undefined) {
    const actor = reader && (await findActorById(services.database, reader));
    const message = actor && (await writeMessage(services, actor.userId, parseMessageId(id)!, hostOf(actor.uri)));
    return message ?? explainMissingPost(services.database, postId);
  }
  if (post.remote || isCustomAudience(post.restrictedTo) || (await isLocalOnly(services, post.author.id))) return undefined;
  const note = await writePost(services, post);
  const server = reader && post.restrictedTo && (await findActorById(services.database, reader));
  if (!server) return note;
  const countsFormerFollower = await watchFormerFollowers(services, post.author.id);
  return (await countsFormerFollower(services.database, hostOf(server.uri))) ? 'held' : note;
}

export async function getPostByNumber(services: FederatingServices, number: string, reader: UserId | null): Promise<Served> {
  const position = services.numericIds.parse(number);
  const id = position && (await findPostIdAt(services.database, position));
  const served = id ? await getObject(services, id, reader) : undefined;
  // Numbers can be guessed, so they must not reveal that there was a post.
  return typeof served === 'string' ? undefined : served;
}
