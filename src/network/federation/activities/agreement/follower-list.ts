import type { FederatingServices } from '../../server/services.ts';
import type { Document } from '../../protocol/document.ts';
import { parseAccountKey, userIdOf } from '../../../../events/ids.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { listFollowersOn } from '../../delivery/outbox/audience.ts';
import { followerSyncUri } from '../../protocol/follower-sync.ts';
import { actorUri } from '../../protocol/local-uris.ts';

/** Mastodon reads up to ten pages of 1 MB. */
const pageSize = 8_000;

/** A user's followers on the server that asks. That server learns nothing from it that it should not know already. */
export async function getFollowersOn(
  services: FederatingServices,
  name: string,
  host: string,
  page: number,
): Promise<Document | undefined> {
  const key = parseAccountKey(name);
  if (key === undefined || !Number.isSafeInteger(page) || page < 1) return undefined;
  await waitForLogTail(services);
  // An account that is unknown or local-only has no followers there, and saying so ends the follows that the server still counts.
  const followers = await listFollowersOn(services.database, userIdOf(key, services.namespace), host);
  const first = followerSyncUri(actorUri(services.federation.origin, key));
  return {
    id: page === 1 ? first : `${first}/${page}`,
    type: page === 1 ? 'OrderedCollection' : 'OrderedCollectionPage',
    orderedItems: followers.slice((page - 1) * pageSize, page * pageSize),
    ...(followers.length > page * pageSize && { next: `${first}/${page + 1}` }),
  };
}
