import { hash } from 'node:crypto';
import { limits } from '../../../config/limits.ts';
import type { CommandId } from '../../../events/ids.ts';
import type { RemoteActor } from '../stores/actors/actor.ts';
import { findActor } from '../stores/actors/queries.ts';
import { storeActor } from '../stores/actors/store.ts';
import { hasType, haveSameOrigin, hostOf, parseDocument, uriOf, type Document } from '../protocol/document.ts';
import type { FederatingServices } from '../server/services.ts';
import type { PeerRequest, Sender } from './authenticator.ts';
import { activityHandlers } from './handlers.ts';
import { ActivityRefused, type Incoming } from '../stores/actors/incoming.ts';
import { handleForwarded } from '../activities/fetches/forwarded.ts';
import { chargeProfile } from '../stores/budgets/content.ts';
import { chargeActivity, isRetractionOrAnswer } from './admit.ts';
import { checkFollowerDigest } from '../activities/agreement/followers.ts';

/**
 * Verifies an activity and applies it. `accepted` means that it is authentic, and durably stored if it concerns this server.
 * @throws {ActivityRefused}, or what a use case throws.
 */
export async function receiveActivity(
  services: FederatingServices,
  request: PeerRequest & { readonly body: Buffer },
): Promise<'accepted' | 'unverified'> {
  const { authenticator, budgets } = services.federation;
  const { body, subnet } = request;
  function refuseUnverified(error: unknown): never {
    if (error instanceof ActivityRefused && error.status < 429) authenticator.unverified.add(subnet);
    throw error;
  }

  // Parsing is expensive, so a large body counts as several unverified requests until it turns out to be content that is admitted.
  const weight = Math.floor(body.length / limits.inboxUnverifiedBytes);
  authenticator.requireAllowance(subnet);
  if (weight > 0) authenticator.unverified.add(subnet, weight);

  const activity = parseDocument(body);
  if (activity === undefined)
    refuseUnverified(new ActivityRefused(400, `The body must be a JSON object with at most ${limits.federationDocumentDepthMax} levels.`));
  const actorUri = uriOf(activity['actor']);
  if (actorUri === undefined) refuseUnverified(new ActivityRefused(400, 'The activity has no "actor".'));

  // Large servers announce every deleted account to everyone. Their keys can no longer be fetched.
  const deletesActor = hasType(activity, 'Delete') && uriOf(activity['object']) === actorUri;
  if (deletesActor && (await findActor(services.database, actorUri)) === undefined) {
    // They have a counter of their own, so that a wave of them holds up nothing else from that server.
    if (budgets.unknownDeletions.isExhausted(subnet)) throw new ActivityRefused(429, 'Too many unknown accounts were deleted.');
    budgets.unknownDeletions.add(subnet);
    return 'unverified';
  }

  const isRetraction = isRetractionOrAnswer(activity, body.length);
  // Most servers do not repeat what was refused, so a block or a retraction counts although the response below is still status 403.
  if (isRetraction && hasType(activity, 'Block', 'Undo', 'Reject', 'Delete') && !services.federation.domains.allows(hostOf(actorUri))) {
    const suspended = await authenticator.identifySuspended(services, request, actorUri).catch(refuseUnverified);
    if (suspended) await dispatch(services, await chargeActivity(services, suspended, body.length, true), suspended, activity, body);
  }

  const sender = await authenticator.authenticate(services, request, actorUri).catch(refuseUnverified);
  const charged = await chargeActivity(services, sender, body.length, isRetraction);
  if (weight > 0 && !isRetraction) authenticator.unverified.add(subnet, -weight);
  if (sender.uri !== actorUri) {
    if (sender.known?.isSuspended === false) await handleForwarded(charged, activity);
    return 'unverified';
  }
  if (!haveSameOrigin(uriOf(activity['id']) ?? actorUri, actorUri))
    throw new ActivityRefused(403, "The activity's id belongs to another server.");

  await checkFollowerDigest(services, request, sender.known);
  await dispatch(services, charged, sender, activity, body);
  return 'accepted';
}

async function dispatch(
  services: FederatingServices,
  charged: FederatingServices,
  sender: Sender,
  activity: Document,
  body: Buffer,
): Promise<void> {
  const commandId = hash('sha256', body, 'base64url').slice(0, 22) as CommandId;
  const incoming: Incoming = { services: charged, activity, actorUri: sender.uri, commandId, ...describeSender(services, sender) };
  for (const [type, handle] of activityHandlers) if (hasType(activity, type) && (await handle(incoming))) break;
}

function describeSender(services: FederatingServices, sender: Sender): Pick<Incoming, 'known' | 'followersUri' | 'ensureActor'> {
  if (sender.known) return { known: sender.known, followersUri: sender.known.followersUri, ensureActor: async () => sender.known };
  let stored: Promise<RemoteActor> | undefined;
  return {
    known: undefined,
    followersUri: uriOf(sender.document['followers']) ?? null,
    ensureActor: () => (stored ??= chargeProfile(services, sender.document).then((document) => storeActor(services, document))),
  };
}
