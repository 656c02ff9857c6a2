import { signal } from '@preact/signals';
import type { Signal } from '@preact/signals';
import type { Person, Profile } from './types.ts';

export type Known = Person & Partial<Profile>;

/** What is known of each person, by handle: a follow shows everywhere. */
const people = new Map<string, Signal<Known | null>>();

export function keepPerson(person: Known): void {
  const known = personOf(person.handle);
  const before = known.peek();
  const now = { ...before, ...person };
  if (JSON.stringify(now) !== JSON.stringify(before)) known.value = now;
}

/** Null as long as nothing is known. */
export function personOf(handle: string): Signal<Known | null> {
  let known = people.get(handle);
  if (known === undefined) people.set(handle, (known = signal(null)));
  return known;
}

/** Does the viewer mute or block them? */
export function isHidden(handle: string): boolean {
  const person = personOf(handle).value;
  return person !== null && (person.viewerMutes || person.viewerBlocks);
}

export const needsRequest = ({ locked, viewerFollows }: Person): boolean => locked === true && !viewerFollows;

export function forgetPeople(): void {
  people.clear();
}
