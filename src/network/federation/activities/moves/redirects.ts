import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { sendCommand } from '../../../../gateway/send-command.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { findActor } from '../../stores/actors/queries.ts';
import { storeActor } from '../../stores/actors/store.ts';
import type { Trigger } from '../../delivery/outbox/publisher.ts';
import { hostOf, uriOf } from '../../protocol/document.ts';
import { isLocalUri } from '../../protocol/local-uris.ts';
import { findFederatedUserByUri } from '../../server/local-users.ts';
import { contextFor, type FederatingServices } from '../../server/services.ts';
import { enqueueTasks, ignoreFetchFailure, isTemporary, type Task } from '../../delivery/tasks/task.ts';
import { hasRedirect } from './queries.ts';

// The `movedTo` of a remote profile only shows a notice. Mastodon lets users set it without moving their followers.

export const watchRedirect: Trigger = ({ event, user, place }, services) => {
  if (event.type !== 'RemoteActorChanged' || event.actor === undefined) return undefined;
  const { uri, movedTo } = event.actor.shown;
  // With a delay, a crowded queue cannot refuse the task and stop the collector.
  const enqueue = () =>
    enqueueTasks(services, syncRedirectTask, [{ input: { userId: user, place }, host: hostOf(uri), userId: user, delayMs: 0 }]);
  return movedTo ? enqueue() : hasRedirect(services.database, user).then((isStale) => (isStale ? enqueue() : undefined));
};

/** `place` gives each change of the profile its own task. */
export const syncRedirectTask: Task<{ readonly userId: UserId; readonly place: number }> = {
  name: 'sync redirect',
  async run(services, { userId }) {
    const uri = await readRedirectUri(services, userId);
    const found = uri === undefined ? undefined : await findRedirectTarget(services, uri);
    const isValid = found !== undefined && found !== userId && uri === (await readRedirectUri(services, userId));
    await sendCommand(contextFor(services, userId), { type: 'MoveAccount', targetId: isValid ? found : null }, null);
  },
};

async function readRedirectUri(services: FederatingServices, userId: UserId): Promise<string | undefined> {
  await waitForLogTail(services);
  return (await contextFor(services, null).loaders.users.load(userId))?.remote?.movedTo;
}

/** Skips unknown accounts that have moved on. Storing them would let a server lead us along an endless chain. */
async function findRedirectTarget(services: FederatingServices, uri: string, hops = 0): Promise<UserId | undefined> {
  const { client, origin } = services.federation;
  if (isLocalUri(origin, uri)) return (await findFederatedUserByUri(services, uri))?.id;
  const known = await findActor(services.database, uri);
  if (known || hops === limits.federationRedirectsMax) return known?.userId;
  try {
    const document = await client.fetchDocument(uri);
    const next = uriOf(document['movedTo']);
    return next ? await findRedirectTarget(services, next, hops + 1) : (await storeActor(services, document)).userId;
  } catch (error) {
    if (isTemporary(error)) throw error;
    return ignoreFetchFailure(error);
  }
}
