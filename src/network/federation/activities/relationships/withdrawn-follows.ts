import { isRetracted, recordRetraction, type ActivityRef } from '../../delivery/ledger/queries.ts';
import type { Performed } from '../../delivery/ledger/reversible.ts';
import { documentOf, hasType, uriOf } from '../../protocol/document.ts';
import { FetchFailed } from '../../protocol/fetch-failed.ts';
import { parseActorUri } from '../../protocol/local-uris.ts';
import type { FederatingServices } from '../../server/services.ts';
import type { ActivityHandler } from '../../stores/actors/incoming.ts';

// Misskey's Follow has no date, and its Undo names another id, so a Follow that arrives after an Undo may be the older of the two. Misskey serves
// a Follow for as long as its request is pending. Most servers never serve one, so only ids of Misskey's form are checked.

const requestPath = /^\/follows\/\w+$/;
const pairPath = /^\/follows\/\w+\/\w+$/;

const unfollowOf = (actorUri: string, key: string): ActivityRef => ({ actorUri, uri: `unfollow ${key}` });

/** Remembers such an Undo, even from an unknown actor, and passes it on to the next handler. */
export const noteUnfollow: ActivityHandler = async ({ services, activity, actorUri, commandId }) => {
  const undone = documentOf(activity['object']);
  const [uri, key] = [uriOf(undone), parseActorUri(services.federation.origin, uriOf(undone?.['object']) ?? '')];
  if (hasType(undone, 'Follow') && uri && key && pairPath.test(new URL(uri).pathname))
    await recordRetraction(services.database, unfollowOf(actorUri, key), commandId);
  return false;
};

/** @throws {FetchFailed} if the sender should try again. */
export async function isFollowWithdrawn({ database, federation }: FederatingServices, { actor, uri, target }: Performed): Promise<boolean> {
  if (!requestPath.test(new URL(uri).pathname) || !(await isRetracted(database, unfollowOf(actor.uri, target)))) return false;
  try {
    await federation.client.fetchDocument(uri);
    return false;
  } catch (error) {
    if (!(error instanceof FetchFailed) || error.kind === 'unavailable') throw error;
    return error.kind !== 'refused';
  }
}
