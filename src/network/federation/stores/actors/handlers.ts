import type { ActivityHandler } from './incoming.ts';
import { documentOf, hasType, uriOf } from '../../protocol/document.ts';
import { deleteActor } from './resolve.ts';
import { userIdOf } from '../../../../events/ids.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { readHistory } from '../returns/history.ts';
import { readActor } from './document.ts';
import { storeActor } from './store.ts';

export const handleActorDelete: ActivityHandler = async ({ services, activity, actorUri, known }) => {
  if (uriOf(activity['object']) !== actorUri) return false;
  if (known) await deleteActor(services, known);
  return true;
};

/** Misskey announces a suspension as a Delete of the actor, and its end as the Undo of that. It also tells servers that never had the account. */
export const handleActorRestore: ActivityHandler = async ({ services, activity, actorUri }) => {
  const undone = documentOf(activity['object']);
  if (!hasType(undone, 'Delete') || uriOf(undone!['object']) !== actorUri) return false;
  const document = await services.federation.client.fetchDocument(actorUri);
  const address = document.id === actorUri ? readActor(document, services.clock.now())?.address : undefined;
  if (address === undefined || !(await readHistory(services, userIdOf(address, services.namespace))).deletion) return true;
  // The Delete may have arrived a moment ago.
  await waitForLogTail(services);
  await storeActor(services, document, { isRestored: true });
  return true;
};
