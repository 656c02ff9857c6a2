import { signal } from '@preact/signals';
import type { Signal } from '@preact/signals';
import type { Relationship, Profile, User } from './fragments.generated.ts';

export type Known = User & Partial<Profile & Relationship>;

/** Each user is stored once, by handle, so a change appears everywhere. */
const people = new Map<string, Signal<Known | null>>();

/** Merges the given fields into the store, and returns its argument. */
export function storeUser<Fields extends Known>(person: Fields): Fields {
  const known = userOf(person.handle);
  const before = known.peek();
  const now = { ...before, ...person };
  if (JSON.stringify(now) !== JSON.stringify(before)) known.value = now;
  return person;
}

/** The value is null until the user has been loaded. */
export function userOf(handle: string): Signal<Known | null> {
  let known = people.get(handle);
  if (known === undefined) people.set(handle, (known = signal(null)));
  return known;
}

/** Does the viewer mute or block them? */
export function isHidden(handle: string): boolean {
  const person = userOf(handle).value;
  return person !== null && (person.viewerMutes || person.viewerBlocks);
}

export const needsRequest = ({ locked, viewerFollows }: User): boolean => locked && !viewerFollows;

export function clearUsers(): void {
  people.clear();
}
