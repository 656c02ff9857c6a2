import { keyOf, type UserRow } from '../../../model/rows/user-row.ts';
import { findOrFetchActors } from './strangers.ts';
import { isLocalUri } from '../../protocol/local-uris.ts';
import { findFederatedUserByUri } from '../../server/local-users.ts';
import type { FederatingServices } from '../../server/services.ts';
import type { Note } from '../../protocol/vocabulary/note.ts';
import { resolveNamesAmong } from '../../../model/html/mentions.ts';
import type { ResolvedName } from '../../../model/values/resolved-names.ts';
import type { PostDetails } from '../../../content/posts/details.ts';

/** The local users among a note's addressees, without those who keep their account local. */
export async function findLocalAddressees(services: FederatingServices, { addressees }: Note): Promise<UserRow[]> {
  return (await Promise.all(addressees.map((uri) => findFederatedUserByUri(services, uri)))).filter((user) => user !== undefined);
}

/** A mention of a remote user who cannot be fetched stays plain text. The post's group is fetched too, because replies are sent to it. */
export async function findMentions(services: FederatingServices, note: Note): Promise<Pick<PostDetails, 'mentions' | 'resolvedNames'>> {
  const { addressees, authorUri, groupUri } = note;
  const named = new Set([...addressees, ...(groupUri ? [groupUri] : [])]);
  const remote = [...named].filter((uri) => !isLocalUri(services.federation.origin, uri));
  const [local, actors] = await Promise.all([findLocalAddressees(services, note), findOrFetchActors(services, remote, authorUri)]);
  const mentions = [...new Set([...local, ...actors.filter(({ uri }) => addressees.includes(uri))].map(keyOf))];
  const resolvedNames = await resolveNoteNames(services, note, local);
  return { mentions, ...(resolvedNames.length > 0 && { resolvedNames }) };
}

/** A name in a remote text means the addressee whom the sender knows by it, whoever has that handle here. */
export function resolveNoteNames(services: FederatingServices, note: Note, local: readonly UserRow[]): Promise<ResolvedName[]> {
  const keys = local.map(keyOf);
  const tagged = (note.localNames ?? []).filter(([, key]) => keys.includes(key!));
  return resolveNamesAmong(services, note.text, local, [...tagged, ...keys.map((key) => [key, key] as const)]);
}
