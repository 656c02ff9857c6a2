import type { FederatingServices } from '../server/services.ts';
import type { PeerRequest } from './authenticator.ts';
import { documentOf, uriOf, type Document } from '../protocol/document.ts';
import { parseActorUri } from '../protocol/local-uris.ts';
import { recordFetch } from '../delivery/outbox/reach.ts';
import { userIdOf } from '../../../events/ids.ts';
import { settlesWithin } from '../../../platform/clock.ts';

/** A fetch must not fail because the key of the server that asks is slow to arrive. */
const waitMs = 3_000;

/** Remembers the server that has fetched a user's posts, for example after a repost, so that it gets their deletions. */
export async function noteFetchedPosts(services: FederatingServices, request: PeerRequest, served: Document): Promise<void> {
  const { attributedTo, actor } = documentOf(served['orderedItems']) ?? served;
  const key = parseActorUri(services.federation.origin, uriOf(attributedTo ?? actor) ?? '');
  if (key === undefined || request.headers['signature'] === undefined) return;
  const noting = services.federation.authenticator
    .identifyServer(services, request)
    .then((inbox) => recordFetch(services.database, userIdOf(key, services.namespace), inbox))
    .catch((error: unknown) => services.logger.debug({ reason: String(error) }, 'could not identify the server that fetched a post'));
  await settlesWithin(waitMs, noting, services.clock);
}
