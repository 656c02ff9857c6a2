import { userIdOf } from '../../../../events/ids.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import type { AccountKey } from '../../../../platform/handle.ts';
import { receiveEdit, type EditOutcome } from '../../../content/edits/service/receive.ts';
import type { PostDetails } from '../../../content/posts/details.ts';
import { receivePost, type ReceivedPost } from '../../../content/posts/service/receive.ts';
import { parseMessageId } from '../../../messaging/direct-messages/events.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import type { RemoteActor } from '../../stores/actors/actor.ts';
import { findActor, findActorsById } from '../../stores/actors/queries.ts';
import { isRetracted } from '../../delivery/ledger/queries.ts';
import { storeMessage } from '../messages/store.ts';
import { findObject, findRemoteObjects, remoteObjectId } from '../../stores/objects/queries.ts';
import { recordReach } from '../../delivery/outbox/reach.ts';
import { hasType, haveSameOrigin, uriOf, type Document } from '../../protocol/document.ts';
import { isLocalUri } from '../../protocol/local-uris.ts';
import { remoteContext, type FederatingServices } from '../../server/services.ts';
import type { Note } from '../../protocol/vocabulary/note.ts';
import { withAddressDomain } from '../../protocol/vocabulary/split-domain.ts';
import { findLocalAddressees, findMentions } from '../../stores/actors/mentions.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { hasExpired } from '../../stores/expiry/queries.ts';
import { forwardDeletion } from './forwarding.ts';
import { applyCutoffs, endFormerPost, endIfNarrowed, hasBecomeMessage } from './narrowing.ts';
import { updateRemotePoll } from './poll.ts';
import { linkQuote, textWithQuote } from './quote.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import { storeInteractionPolicy, updatePolicies } from './policies.ts';
import { updateQuoteApproval } from './quote-approvals.ts';
import { answerReply, checkReplyApproval } from './reply-approvals.ts';
import { savePostGroup } from '../documents/group-audience.ts';
import { purgeOutdatedCopy } from './removed-copies.ts';

/** `delivered` posts are new in timelines and notify their addressees. `fetched` ones appear only in threads, profiles and search. */
export type Arrival = 'delivered' | 'fetched';

/**
 * Creates or updates a post or a direct message. Any order of versions and deletions gives the same result, except in the cases that
 * `EditOutcome` names, which is returned for an edit of a known post.
 */
export async function storeNote(
  services: FederatingServices,
  author: RemoteActor,
  received: Note,
  arrival: Arrival,
): Promise<EditOutcome | undefined> {
  const note = applyCutoffs(received, author.cutoffs, services.clock.now());
  if (author.isSuspended || note === undefined) return undefined;
  const object = { actorUri: author.uri, uri: note.details.remote.uri };
  if (!(await isRetracted(services.database, object))) {
    const named = withAddressDomain(note, author.handle);
    if (note.audience === 'direct') {
      await storeMessage(services, author, named);
      await endFormerPost(remoteContext(services, author), named);
    }
    const outcome = note.audience === 'direct' ? undefined : await storePost(services, author, named, arrival);
    // A concurrent Delete may have found nothing to delete yet.
    if (!(await isRetracted(services.database, object))) return outcome;
  }
  await deleteObject(services, author, object.uri);
  return undefined;
}

/** Some servers answer the fetch of a deleted post with status 200 and a Tombstone. Returns whether the fetched document is one. */
export async function deleteIfTombstone(services: FederatingServices, document: Document): Promise<boolean> {
  const uri = uriOf(document['id']);
  if (uri === undefined || !hasType(document, 'Tombstone')) return false;
  const authorIds = (await findRemoteObjects(services.database, uri)).map(({ authorId }) => authorId);
  for (const author of await findActorsById(services.database, authorIds)) await deleteObject(services, author, uri);
  return true;
}

export async function deleteObject(services: FederatingServices, author: RemoteActor, uri: string): Promise<void> {
  await waitForLogTail(services);
  await purgeOutdatedCopy(remoteContext(services, author), uri);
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
): Promise<EditOutcome | undefined> {
  const context = remoteContext(services, author);
  const { uri, publishedAt } = note.details.remote;
  const postId = remoteObjectId(author.userId, expiredId ?? uri);
  const [mentioned, parent, { quote, holdsQuote }] = await Promise.all([
    findMentions(services, note),
    findParent(services, author, note),
    linkQuote(services, context, note),
  ]);
  const details: PostDetails = {
    ...note.details,
    ...(note.audience !== 'public' && { visibility: note.audience === 'unlisted' ? 'unlisted' : 'followers' }),
    ...(quote && { quote }),
    ...(note.question && { poll: note.question.poll }),
    ...mentioned,
  };
  const text = textWithQuote(note, quote !== undefined);
  const history = arrival === 'fetched' ? { publishedAt: publishedAt! } : undefined;
  const result = await receivePost(context, {
    postId,
    text,
    details,
    parent,
    history,
    quotePolicy: note.quotePolicy,
    ...(holdsQuote && { holdsQuote }),
  });
  const isNew = result.ok && result.isNew;
  const storeAgain = async () =>
    (await hasBecomeMessage(context, note)) ? undefined : storePost(services, author, note, 'fetched', postId);
  if (!isNew && (await hasExpired(services.database, postId))) return storeAgain();
  const known = isNew ? null : await waitForLogTail(services).then(() => context.loaders.posts.clear(postId).load(postId));
  if (!isNew && known === null) {
    await purgeOutdatedCopy(context, uri, note);
    const isRefused = !result.ok && ['answers-closed', 'thread-locked'].includes(result.error.code) && arrival === 'delivered';
    if (isRefused && parent?.isLocal) await answerReply(services, author, note, parent, undefined);
    return undefined;
  }
  if (known && (await endIfNarrowed(context, known, note))) return storeAgain();

  const outcome = known ? await updatePost(services, author, known, note, details) : undefined;
  if (note.groupUri) await savePostGroup(services.database, postId, author.userId, note.groupUri);
  if (isNew) await storeInteractionPolicy(services, author, postId, note);
  if (note.question && outcome !== 'outdated') await updateRemotePoll(context, postId, note.question, outcome === 'edited');
  if (holdsQuote || known?.quotedId) await updateQuoteApproval(services, postId, note);
  if (parent && !parent.isLocal) await checkReplyApproval(services, author, postId, note);
  if (isNew && parent?.isLocal) await answerReply(services, author, note, parent, postId);
  if (isNew && parent?.isLocal) await recordReach(services.database, parent.authorId, author.userId);
  return outcome;
}

async function updatePost(
  services: FederatingServices,
  author: RemoteActor,
  post: PostRow,
  note: Note,
  details: PostDetails,
): Promise<EditOutcome | undefined> {
  await updatePolicies(services, author, post, note);
  if (note.details.remote.updatedAt === undefined) return undefined;
  const text = textWithQuote(note, post.quotedId !== undefined);
  return receiveEdit(remoteContext(services, author), { postId: post.id, text, details, winsTies: note.isFetched === true });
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
  const authorId = known?.userId ?? userIdOf('@' as AccountKey, services.namespace);
  return { postId: remoteObjectId(authorId, parentUri), authorId, isLocal: false };
}
