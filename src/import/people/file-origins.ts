import { createHash } from 'node:crypto';
import type { Handle } from '../../platform/handle.ts';
import type { CheckedFiles } from '../check-files.ts';
import { type FileUser, handleOf } from '../users.ts';
import { addressOf, type PersonOrigin, tableOrigin } from './origin.ts';

/** Returns the origins that the files give a user. An account that the import creates gets all of them. */
export function createOrigins({ posts, following, messages, userIndex }: CheckedFiles): (user: FileUser) => readonly PersonOrigin[] {
  const addresses = new Map<Handle, PersonOrigin>(messages.map(({ from, formerName, server }) => [from, addressOf(formerName, server)]));
  if (following) addresses.set(handleOf(following.owner), addressOf(handleOf(following.owner), following.server));
  for (const { owner, formerName, accountId, server } of posts?.format === 'archive' ? posts.accounts : [])
    addresses.set(handleOf(owner), addressOf(accountId ?? formerName ?? handleOf(owner), formerName && server));
  const onlyInTable = [tableOrigin];
  return (user) => {
    const address = addresses.get(handleOf(user));
    if (address === undefined) return onlyInTable;
    return userIndex.has(user) ? [tableOrigin, address] : [address];
  };
}

/** Tables with the same people count as the same source, whatever their rows say. */
export function digestOfTables({ userIndex, newcomers }: CheckedFiles): string {
  const digest = createHash('sha256');
  for (const handle of [...userIndex.users, ...newcomers].map(handleOf).toSorted()) digest.update(`${handle} `);
  return digest.digest('base64url').slice(0, 12);
}
