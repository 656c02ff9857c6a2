import type { UserId } from '../../../../events/ids.ts';
import { storeActor } from '../../stores/actors/store.ts';
import { urisOf } from '../../protocol/document.ts';
import { isLocalUri } from '../../protocol/local-uris.ts';
import { findFederatedUserByUri } from '../../server/local-users.ts';
import type { FederatingServices } from '../../server/services.ts';
import { findAliases } from './queries.ts';

/**
 * Returns the account at `targetUri` if it accepts the followers of `sourceUri`. A remote one is fetched, because its alias is usually new.
 * @throws {FetchFailed}
 */
export async function findConsentingTarget(
  services: FederatingServices,
  sourceUri: string,
  targetUri: string,
): Promise<UserId | undefined> {
  const { client, origin } = services.federation;
  if (isLocalUri(origin, targetUri)) {
    const user = await findFederatedUserByUri(services, targetUri);
    return user && (await findAliases(services.database, user.id)).some(({ uri }) => uri === sourceUri) ? user.id : undefined;
  }
  const document = await client.fetchDocument(targetUri);
  if (document.id === sourceUri || !urisOf(document['alsoKnownAs']).includes(sourceUri)) return undefined;
  return (await storeActor(services, document)).userId;
}
