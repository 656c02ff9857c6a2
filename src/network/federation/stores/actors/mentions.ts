import type { UserRow } from '../../../model/rows/user-row.ts';
import { findOrFetchActors } from './strangers.ts';
import { isLocalUri } from '../../protocol/local-uris.ts';
import { findFederatedUserByUri } from '../../server/local-users.ts';
import type { FederatingServices } from '../../server/services.ts';
import type { Note } from '../../protocol/vocabulary/note.ts';

/** The local users among a note's addressees, without those who keep their account local. */
export async function findLocalAddressees(services: FederatingServices, { addressees }: Note): Promise<UserRow[]> {
  return (await Promise.all(addressees.map((uri) => findFederatedUserByUri(services, uri)))).filter((user) => user !== undefined);
}

/** A mention of a remote user who cannot be fetched stays plain text. The post's group is fetched too, because replies are sent to it. */
export async function findMentions(services: FederatingServices, note: Note): Promise<string[]> {
  const { addressees, authorUri, groupUri } = note;
  const named = new Set([...addressees, ...(groupUri ? [groupUri] : [])]);
  const remote = [...named].filter((uri) => !isLocalUri(services.federation.origin, uri));
  const [local, actors] = await Promise.all([findLocalAddressees(services, note), findOrFetchActors(services, remote, authorUri)]);
  return [...new Set([...local, ...actors.filter(({ uri }) => addressees.includes(uri))].map(({ handle }) => handle))];
}
