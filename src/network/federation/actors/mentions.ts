import type { UserRow } from '../../model/user-row.ts';
import { findActor } from './queries.ts';
import { isLocalUri } from '../protocol/local-uris.ts';
import { findFederatedUserByUri } from '../server/local-users.ts';
import type { FederatingServices } from '../server/services.ts';
import type { Note } from '../vocabulary/note.ts';

/** The local users among a note's addressees, without those who keep their account local. */
export async function findLocalAddressees(services: FederatingServices, { addressees }: Note): Promise<UserRow[]> {
  return (await Promise.all(addressees.map((uri) => findFederatedUserByUri(services, uri)))).filter((user) => user !== undefined);
}

/** Mentions of remote users who are unknown here stay plain text. */
export async function findMentions(services: FederatingServices, note: Note): Promise<string[]> {
  const remote = note.addressees.filter((uri) => !isLocalUri(services.federation.origin, uri));
  const found = await Promise.all([findLocalAddressees(services, note), ...remote.map((uri) => findActor(services.database, uri))]);
  return [...new Set(found.flat().flatMap((user) => user?.handle ?? []))];
}
