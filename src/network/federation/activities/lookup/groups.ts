import { normalizeAddress } from '../../../../text/addresses.ts';
import type { RemoteActor } from '../../stores/actors/actor.ts';
import { resolveAddress } from '../../stores/actors/resolve.ts';
import { storeActor } from '../../stores/actors/store.ts';
import { webFingerUrl } from '../../stores/actors/webfinger.ts';
import { activityStreams, documentOf, documentsOf, uriOf } from '../../protocol/document.ts';
import type { FederatingServices } from '../../server/services.ts';
import { ignoreFetchFailure } from '../../delivery/tasks/task.ts';

/** Lemmy writes a community's address as `!name@host`. */
export const parseGroupAddress = (text: string): string | undefined =>
  text.trim().startsWith('!') ? normalizeAddress(text.trim().slice(1)) : undefined;

/**
 * A person and a community can have the same address. WebFinger then lists both, with their types.
 * @throws {FetchFailed}
 */
export async function resolveGroupAddress(services: FederatingServices, address: string): Promise<RemoteActor> {
  const { client } = services.federation;
  const response = await client.fetchJson(webFingerUrl(client, address)).catch(ignoreFetchFailure);
  const link = documentsOf(response?.['links']).find(
    ({ rel, properties }) => rel === 'self' && documentOf(properties)?.[`${activityStreams}#type`] === 'Group',
  );
  const uri = uriOf(link?.['href']);
  return uri === undefined ? resolveAddress(services, address) : storeActor(services, await client.fetchDocument(uri));
}
