import { signal, type Signal } from '@preact/signals';
import type { Author, Relationship, Profile } from './fragments.generated.ts';

export type CachedUser = Author & Partial<Profile & Relationship>;

/** Each user is stored once, by handle, so a change appears everywhere. */
const users = new Map<string, Signal<CachedUser | null>>();
const handlesById = new Map<string, string>();

/** Called when a response shows that a stored user has lost their handle. `handle` is undefined if their new one is not known yet. */
export const renameListeners = new Set<(id: string, handle: string | undefined) => void>();

/** Merges the given fields into the store, and returns its argument. */
export function storeUser<Fields extends CachedUser>(user: Fields): Fields {
  const { id, handle } = user;
  const cached = cachedUser(handle);
  const before = cached.peek();
  const formerHandle = handlesById.get(id) ?? handle;
  handlesById.set(id, handle);
  // A handle can pass to another account, which must inherit nothing.
  const merged = { ...(before?.id === id && before), ...user };
  if (JSON.stringify(merged) !== JSON.stringify(before)) cached.value = merged;
  if (formerHandle !== handle && cachedUser(formerHandle).peek()?.id === id) dropProfile(formerHandle);
  for (const listener of renameListeners) {
    if (formerHandle !== handle) listener(id, handle);
    if (before && before.id !== id) listener(before.id, undefined);
  }
  return user;
}

/** Stops the profile page from showing what is stored under a handle. The rows that are on screen still need the rest. */
export function dropProfile(handle: string): void {
  const cached = cachedUser(handle);
  if (!cached.peek()) return;
  const { createdAt: _, ...rest } = cached.peek()!;
  cached.value = rest;
}

/** Names the user who is shown with this handle. Pass this to the API, because the handle may be someone else's by now. */
export const idOfShown = (handle: string): string => cachedUser(handle).peek()?.id ?? handle;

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
  handlesById.clear();
}
