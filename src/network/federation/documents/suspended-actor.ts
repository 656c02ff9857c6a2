import type { FederatingServices } from '../server/services.ts';
import type { Document } from '../protocol/document.ts';
import { findSuspendedUser } from '../server/local-users.ts';
import { actorUri } from '../protocol/local-uris.ts';
import { writeEndpoints } from './actor.ts';

/** What remains of a suspended user. Mastodon and Starling hide such an account until the flag goes. */
export async function writeSuspendedActor(services: FederatingServices, name: string): Promise<Document | undefined> {
  const user = await findSuspendedUser(services, name);
  if (user === undefined) return undefined;
  const { origin } = services.federation;
  const id = actorUri(origin, user.handle);
  return {
    ...writeEndpoints(services.federation, id),
    type: 'Person',
    preferredUsername: user.handle,
    name: user.handle,
    summary: '',
    followers: `${id}/followers`,
    following: `${id}/following`,
    manuallyApprovesFollowers: true,
    discoverable: false,
    suspended: true,
  };
}
