import { sendCommand } from '../../../../gateway/send-command.ts';
import { addressOfHandle } from '../../../../text/addresses.ts';
import type { Document } from '../../protocol/document.ts';
import { FetchFailed } from '../../protocol/fetch-failed.ts';
import { contextFor, type FederatingServices } from '../../server/services.ts';
import type { RemoteActor } from './actor.ts';
import { findActor } from './queries.ts';
import { storeActor } from './store.ts';
import { lookUpAddress } from './webfinger.ts';
import { keepBlocks } from '../returns/kept-blocks.ts';

/**
 * Returns the actor's account, and fetches the actor only if it is unknown or its profile has expired.
 * @throws {FetchFailed}
 */
export async function resolveActor(services: FederatingServices, uri: string): Promise<RemoteActor> {
  const known = await findActor(services.database, uri);
  return known && known.keys.length > 0 ? known : storeActor(services, await services.federation.client.fetchDocument(uri));
}

/**
 * Returns the account that has this address now.
 * @throws {FetchFailed}
 */
export async function resolveAddress(services: FederatingServices, address: string): Promise<RemoteActor> {
  const { client } = services.federation;
  const { uri } = await lookUpAddress(client, addressOfHandle(address));
  return storeActor(services, await client.fetchDocument(uri));
}

/**
 * Updates an account from its server, or deletes it if the server says that it is gone.
 * @throws {FetchFailed}
 */
export async function refreshActor(services: FederatingServices, actor: RemoteActor): Promise<Document | undefined> {
  try {
    const document = await services.federation.client.fetchDocument(actor.uri);
    if (document.id !== actor.uri) return undefined;
    await storeActor(services, document);
    return document;
  } catch (error) {
    if (!(error instanceof FetchFailed && error.kind === 'gone')) throw error;
    await deleteActor(services, actor);
    return undefined;
  }
}

/** Deletes an account as its own server has, whether or not it is suspended here. Unlike an operator's deletion, this lets the actor return. */
export async function deleteActor(services: FederatingServices, { userId }: RemoteActor): Promise<void> {
  await keepBlocks(services, userId);
  await sendCommand(contextFor(services, userId), { type: 'DeleteSuspendedAccount' }, null);
}
