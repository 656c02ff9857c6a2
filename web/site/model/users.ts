import { signal } from '@preact/signals';
import type { Signal } from '@preact/signals';
import type { Relationship, Profile, User } from './fragments.generated.ts';

export type CachedUser = User & Partial<Profile & Relationship>;

/** Each user is stored once, by handle, so a change appears everywhere. */
const people = new Map<string, Signal<CachedUser | null>>();

/** Merges the given fields into the store, and returns its argument. */
export function storeUser<Fields extends CachedUser>(person: Fields): Fields {
  const cached = userOf(person.handle);
  const before = cached.peek();
  const merged = { ...before, ...person };
  if (JSON.stringify(merged) !== JSON.stringify(before)) cached.value = merged;
  return person;
}

/** The value is null until the user has been loaded. */
export function userOf(handle: string): Signal<CachedUser | null> {
  let cached = people.get(handle);
  if (cached === undefined) people.set(handle, (cached = signal(null)));
  return cached;
}

/** Whether the viewer has muted or blocked the user. */
export function isHidden(handle: string): boolean {
  const person = userOf(handle).value;
  return person !== null && (person.viewerMutes || person.viewerBlocks);
}

export const needsRequest = ({ locked, viewerFollows }: User): boolean => locked && !viewerFollows;

export function clearUsers(): void {
  people.clear();
}
