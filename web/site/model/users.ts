import { signal, type Signal } from '@preact/signals';
import type { Author, Relationship, Profile } from './fragments.generated.ts';

export type CachedUser = Author & Partial<Profile & Relationship>;

/** Each user is stored once, by handle, so a change appears everywhere. */
const users = new Map<string, Signal<CachedUser | null>>();

/** Merges the given fields into the store, and returns its argument. */
export function storeUser<Fields extends CachedUser>(user: Fields): Fields {
  const cached = cachedUser(user.handle);
  const before = cached.peek();
  const merged = { ...before, ...user };
  if (JSON.stringify(merged) !== JSON.stringify(before)) cached.value = merged;
  return user;
}

/** The value is null until the user has been loaded. */
export function cachedUser(handle: string): Signal<CachedUser | null> {
  let cached = users.get(handle);
  if (cached === undefined) users.set(handle, (cached = signal(null)));
  return cached;
}

/** Whether the viewer has muted or blocked the user. */
export function isMutedOrBlocked(handle: string): boolean {
  const user = cachedUser(handle).value;
  return user !== null && (user.viewerMutes || user.viewerBlocks);
}

/** Every follow of a remote user is a request until their server accepts it. */
export const needsFollowRequest = ({ locked, remote, viewerFollows }: CachedUser): boolean => (locked || Boolean(remote)) && !viewerFollows;

export function clearUsers(): void {
  users.clear();
}
