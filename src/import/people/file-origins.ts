import { createHash } from 'node:crypto';
import type { Handle } from '../../platform/handle.ts';
import type { CheckedFiles } from '../check-files.ts';
import { type FileUser, handleOf } from '../users.ts';
import { addressOf, type PersonOrigin, tableOrigin } from './origin.ts';

export interface FileOrigins {
  /** The origins that the files give a user. An account that the import creates gets all of them. */
  readonly originsOf: (user: FileUser) => readonly PersonOrigin[];
  /** Those that let the import act as an existing account. */
  readonly provenOriginsOf: (user: FileUser) => readonly PersonOrigin[];
}

export function createOrigins({ posts, following, messages, userIndex, contentOrigin }: CheckedFiles): FileOrigins {
  const addresses = new Map<Handle, PersonOrigin>(messages.map(({ from, formerName, site }) => [from, addressOf(formerName, site)]));
  if (following) addresses.set(handleOf(following.owner), addressOf(handleOf(following.owner), following.site));
  for (const { owner, formerName, accountId, server, siteId } of posts?.format === 'archive' ? posts.accounts : [])
    addresses.set(handleOf(owner), addressOf(accountId ?? formerName ?? handleOf(owner), formerName && (siteId ?? server)));
  const onlyInTable = [tableOrigin];
  const originsWith = (select: (address: PersonOrigin) => PersonOrigin[]) => (user: FileUser) => {
    const address = addresses.get(handleOf(user));
    if (address === undefined) return onlyInTable;
    return userIndex.has(user) ? [tableOrigin, ...select(address)] : select(address);
  };
  return {
    originsOf: originsWith((address) => (contentOrigin ? [contentOrigin, address] : [address])),
    provenOriginsOf: originsWith((address) => [contentOrigin ?? address]),
  };
}

/** Tables with the same people count as the same source, whatever their rows say. */
export function digestOfTables({ userIndex, newcomers }: CheckedFiles): string {
  const digest = createHash('sha256');
  for (const handle of [...userIndex.users, ...newcomers].map(handleOf).toSorted()) digest.update(`${handle} `);
  return digest.digest('base64url').slice(0, 12);
}
