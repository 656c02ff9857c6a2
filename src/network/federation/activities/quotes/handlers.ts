import { revokeQuote } from '../../../content/quotes/service.ts';
import { parsePostId, type PostId } from '../../../model/values/post-id.ts';
import type { RemoteActor } from '../../stores/actors/actor.ts';
import { createBudget, fetchReferences } from '../fetches/fetch-post.ts';
import type { ActivityHandler } from '../../stores/actors/incoming.ts';
import { isRetracted } from '../../delivery/ledger/queries.ts';
import { identify } from '../../delivery/ledger/reversible.ts';
import { findObject, type KnownObject } from '../../stores/objects/queries.ts';
import { enqueueActivities } from '../../delivery/outbox/enqueue.ts';
import { postPublisher, postRefresh } from '../posts/publisher.ts';
import { storeNote } from '../posts/store.ts';
import { documentOf, hasType, haveSameOrigin, uriOf } from '../../protocol/document.ts';
import { isLocalUri, objectUri, parseObjectUri } from '../../protocol/local-uris.ts';
import { remoteContext, type FederatingServices } from '../../server/services.ts';
import { ignoreFetchFailure } from '../../delivery/tasks/task.ts';
import { isPost, readNote, type Note } from '../../protocol/vocabulary/note.ts';
import { findQuoteRow } from '../documents/quote.ts';
import { quotePublisher, requestSuffix } from './publisher.ts';
import { resolveQuoteTarget } from '../../../content/posts/targets.ts';
import { findApprovedQuotes, saveQuoteApproval } from '../posts/quote-approvals.ts';

/** Stores the quoting post, which applies the quote policy, and answers with the result. */
export const handleQuoteRequest: ActivityHandler = async (incoming) => {
  const { services, activity, actorUri } = incoming;
  const [object, instrument] = [uriOf(activity['object']), uriOf(activity['instrument'])];
  const quoted = object && isLocalUri(services.federation.origin, object) && (await findObject(services, object));
  if (!quoted || instrument === undefined || !haveSameOrigin(instrument, actorUri)) return true;

  const actor = await incoming.ensureActor();
  const note = await readInstrument(services, actor, activity['instrument']);
  if (note?.authorUri === actorUri) {
    await fetchReferences(services, note, { ...createBudget(true), remaining: 1 });
    await storeNote(services, actor, note.audience === 'direct' ? note : { ...note, quotedUri: object }, 'delivered');
  }
  // A followers-only post cannot be fetched, but its Create may have come.
  const stored = await findObject(services, instrument);
  // A post that we may not read gets no answer, because a rejection would remove its quote.
  if (note?.authorUri !== actorUri && stored?.authorId !== actor.userId) return true;
  const isAllowed =
    stored?.authorId === actor.userId &&
    (stored.isMessage
      ? await approveInMessage(services, stored, quoted.id)
      : (await findQuoteRow(services.database, stored.id))?.quotedId === quoted.id);
  const request = { id: identify(incoming).uri, type: 'QuoteRequest', actor: actorUri, object, instrument };
  await enqueueActivities(services, quotePublisher, {
    sender: quoted.authorId,
    to: [actor.userId],
    job: { type: 'answer', request, postId: isAllowed ? stored.id : undefined },
  });
  return true;
};

async function approveInMessage(services: FederatingServices, { id, authorId }: KnownObject, quotedId: PostId): Promise<boolean> {
  const target = await resolveQuoteTarget(remoteContext(services, { userId: authorId }), quotedId);
  if (!target.ok || target.failureUnlessRetry) return false;
  await saveQuoteApproval(services.database, id, authorId, objectUri(services.federation.origin, quotedId));
  return true;
}

async function readInstrument(
  { federation: { client, origin }, clock }: FederatingServices,
  { followersUri }: RemoteActor,
  instrument: unknown,
): Promise<Note | undefined> {
  const embedded = documentOf(instrument);
  const document = embedded && isPost(embedded) ? embedded : await client.fetchDocument(uriOf(instrument)!).catch(ignoreFetchFailure);
  return document && readNote(document, { origin, followersUri, now: clock.now() });
}

/** Handles the Accept or Reject of our own request. */
export const handleQuoteAnswer: ActivityHandler = async ({ services, activity, known }) => {
  const { database, federation } = services;
  const requestUri = uriOf(activity['object']);
  if (!requestUri?.endsWith(requestSuffix)) return false;
  const postId = parsePostId(parseObjectUri(federation.origin, requestUri.slice(0, -requestSuffix.length)) ?? '');
  const quote = postId && (await findQuoteRow(database, postId));
  if (!quote || quote.quotedAuthorId !== known?.userId) return true;

  const uri = hasType(activity, 'Accept') ? uriOf(activity['result']) : undefined;
  if (uri && haveSameOrigin(uri, known.uri) && quote.approvalUri === null) await saveQuoteApproval(database, postId, quote.authorId, uri);
  if (hasType(activity, 'Reject') || (uri && (await isRetracted(database, { actorUri: known.uri, uri }))))
    await revokeQuote(remoteContext(services, known), { id: postId });
  else if (quote.approvalUri === null) await enqueueActivities(services, postPublisher, postRefresh(quote.authorId, postId));
  return true;
};

/** Passes the activity on, so that the deletion is also remembered. */
export const handleAuthorizationDelete: ActivityHandler = async ({ services, activity, known }) => {
  const uri = uriOf(activity['object']);
  if (known === undefined || uri === undefined) return false;
  // Mastodon names the quoting post, which finds a quote whose authorization was never stored.
  const named = uriOf(documentOf(activity['object'])?.['interactingObject']);
  const quoting = named === undefined ? undefined : await findObject(services, named);
  for (const id of new Set([...(await findApprovedQuotes(services.database, uri)), ...(quoting ? [quoting.id] : [])]))
    await revokeQuote(remoteContext(services, known), { id });
  return false;
};
