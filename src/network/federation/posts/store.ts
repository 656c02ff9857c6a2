import { userIdOf } from '../../../events/ids.ts';
import { sendCommand } from '../../../gateway/send-command.ts';
import type { Handle } from '../../../platform/handle.ts';
import { receiveEdit } from '../../content/edits/service/receive.ts';
import type { PostDetails } from '../../content/posts/details.ts';
import { receivePost, type ReceivedPost } from '../../content/posts/service/receive.ts';
import { parseMessageId } from '../../messaging/direct-messages/events.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import type { RemoteActor } from '../actors/actor.ts';
import { findActor } from '../actors/queries.ts';
import { isRetracted } from '../ledger/queries.ts';
import { storeMessage } from '../messages/store.ts';
import { findObject, findRemoteObjects, remoteObjectId } from '../objects/queries.ts';
import { recordReach } from '../outbox/reach.ts';
import { haveSameOrigin } from '../protocol/document.ts';
import { isLocalUri } from '../protocol/local-uris.ts';
import { remoteContext, type FederatingServices } from '../server/services.ts';
import type { Note } from '../vocabulary/note.ts';
import { withAddressDomain } from '../vocabulary/split-domain.ts';
import { findLocalAddressees, findMentions } from '../actors/mentions.ts';
import type { PostId } from '../../model/post-id.ts';
import { hasExpired } from '../expiry/queries.ts';
import { forwardDeletion } from './forwarding.ts';
import { updateRemotePoll } from './poll.ts';
import { linkQuote, updateQuotePolicy } from './quote.ts';

/** `delivered` posts are new in timelines and notify their addressees. `fetched` ones appear only in threads, profiles and search. */
export type Arrival = 'delivered' | 'fetched';

/** Creates or updates a post or a direct message. Any order of versions and deletions gives the same result. */
export async function storeNote(services: FederatingServices, author: RemoteActor, note: Note, arrival: Arrival): Promise<void> {
  const object = { actorUri: author.uri, uri: note.details.remote.uri };
  if (author.isSuspended) return;
  if (!(await isRetracted(services.database, object))) {
    const named = withAddressDomain(note, author.handle);
    await (note.audience === 'direct' ? storeMessage(services, author, named) : storePost(services, author, named, arrival));
    // A concurrent Delete may have found nothing to delete yet.
    if (!(await isRetracted(services.database, object))) return;
  }
  await deleteObject(services, author, object.uri);
}

export async function deleteObject(services: FederatingServices, author: RemoteActor, uri: string): Promise<void> {
  await waitForLogTail(services);
  for (const { id, authorId, isMessage } of await findRemoteObjects(services.database, uri)) {
    if (authorId !== author.userId) continue;
    if (!isMessage) await forwardDeletion(services, id, uri, author.uri);
    // A post ends as if it had expired, so that its server can restore it. A message of a suspended author needs the operator's authority.
    const command = isMessage
      ? ({ type: 'DeleteMessage', messageId: parseMessageId(id)!, ...(author.isSuspended && { byOperator: true as const }) } as const)
      : ({ type: 'ExpirePost', postId: id } as const);
    await sendCommand(remoteContext(services, author), command, null);
  }
}

/** A deleted id is never reused, so a post that returns after its expiry derives a new one from `expiredId`. */
async function storePost(
  services: FederatingServices,
  author: RemoteActor,
  note: Note,
  arrival: Arrival,
  expiredId?: PostId,
): Promise<void> {
  const context = remoteContext(services, author);
  const { uri, publishedAt, updatedAt } = note.details.remote;
  const postId = remoteObjectId(author.userId, expiredId ?? uri);
  const [mentions, parent, { text, quote }] = await Promise.all([
    findMentions(services, note),
    findParent(services, author, note),
    linkQuote(services, context, note),
  ]);
  const details: PostDetails = {
    ...note.details,
    ...(note.audience !== 'public' && { visibility: note.audience === 'unlisted' ? 'unlisted' : 'followers' }),
    ...(quote && { quote }),
    ...(note.question && { poll: note.question.poll }),
    mentions,
  };
  const version = { postId, text, details };
  const history = arrival === 'fetched' ? { publishedAt: publishedAt! } : undefined;
  const result = await receivePost(context, { ...version, parent, history, quotePolicy: note.quotePolicy });
  const isNew = result.ok && result.isNew;
  if (!isNew && (await hasExpired(services.database, postId))) return storePost(services, author, note, 'fetched', postId);
  const isEdited = !isNew && updatedAt !== undefined && (await receiveEdit(context, version));
  if (result.ok && note.question) await updateRemotePoll(context, postId, note.question, isEdited);
  if (!isNew) await updateQuotePolicy(context, postId, note);
  if (isNew && parent?.isLocal) await recordReach(services.database, parent.authorId, author.userId);
}

async function findParent(services: FederatingServices, author: RemoteActor, note: Note): Promise<ReceivedPost['parent']> {
  const { parentUri, addressees, audience } = note;
  if (parentUri === undefined || parentUri === note.details.remote.uri) return undefined;
  const [found, isLocal] = [await findObject(services, parentUri), isLocalUri(services.federation.origin, parentUri)];
  if (found && !found.isMessage) {
    // The user who is replied to can always read a reply here. Elsewhere they can only if it addresses them.
    const mayLink =
      !isLocal || audience !== 'followers' || (await findLocalAddressees(services, note)).some(({ id }) => id === found.authorId);
    if (mayLink) return { postId: found.id, authorId: found.authorId, isLocal };
  }
  // If the guess is right and the parent arrives later, it gets this id. Otherwise the post counts as a reply to a stranger.
  const likelyAuthor = [...addressees, author.uri].find((each) => haveSameOrigin(each, parentUri));
  const known = likelyAuthor === undefined ? undefined : await findActor(services.database, likelyAuthor);
  const authorId = known?.userId ?? userIdOf('@' as Handle, services.namespace);
  return { postId: remoteObjectId(authorId, parentUri), authorId, isLocal: false };
}
