import type { UserId } from '../../../../events/ids.ts';
import type { Document } from '../../protocol/document.ts';
import { actorUri } from '../../protocol/local-uris.ts';
import { findSuspendedUser, idOfKey } from '../../server/local-users.ts';
import type { FederatingServices } from '../../server/services.ts';
import { isAnnounced } from './suspension-flag.ts';
import { writeEndpoints } from './actor.ts';
import { keyOf } from '../../../model/rows/user-row.ts';
import { readAddressedAccount } from '../../server/address-names.ts';

/** What remains of a suspended user. Mastodon and Starling hide the account while it has the flag. */
export async function writeSuspendedActor(services: FederatingServices, key: string): Promise<Document | undefined> {
  const user = await findSuspendedUser(services, key);
  return user && { ...(await writeEmptyActor(services, user.id)), ...((await isAnnounced(services, user.id)) && { suspended: true }) };
}

/**
 * The key of a user who is deleted or local-only, while one of their retractions is being delivered. Fedify verifies an activity by fetching its
 * actor, but WordPress believes a Delete only if the actor is gone. The first attempt is therefore left to fail with everyone but Fedify itself,
 * whose applications may acknowledge and drop what they cannot verify. Fedify need not sign the fetch, so its server cannot be identified.
 */
export async function writeDepartingActor(services: FederatingServices, key: string, userAgent = ''): Promise<Document | undefined> {
  const userId = idOfKey(services, key);
  if (userId === undefined) return undefined;
  const beingDelivered = await services.database.query({
    name: 'retraction-being-delivered',
    // `offset 0` keeps PostgreSQL from reading the queues of the hosts that are not leased.
    text: `select from starling.federation_peers peer where leased_until > now() and exists (select from starling.federation_deliveries
      where host = peer.host and sender = $1 and is_retraction and (retry_at > now()) is not true and (attempts > 0 or $2) offset 0) limit 1`,
    values: [userId, userAgent.includes('Fedify/')],
  });
  return beingDelivered.length > 0 ? writeEmptyActor(services, userId) : undefined;
}

/** It says nothing but its address, which other servers would otherwise take for a new one. */
async function writeEmptyActor(services: FederatingServices, userId: UserId): Promise<Document | undefined> {
  const account = await readAddressedAccount(services, userId);
  if (account === undefined) return undefined;
  const id = actorUri(services.federation.origin, keyOf(account));
  return {
    ...writeEndpoints(services.federation, id),
    type: 'Person',
    preferredUsername: account.addressName,
    name: account.addressName,
    summary: '',
    followers: `${id}/followers`,
    following: `${id}/following`,
    manuallyApprovesFollowers: true,
    discoverable: false,
  };
}
