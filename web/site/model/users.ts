import { signal } from '@preact/signals';
import type { Signal } from '@preact/signals';
import type { ApiError } from '../../base/api.ts';
import { say } from '../../ui/toast.tsx';
import { mutations } from './documents.ts';
import { mutate } from './mutate.ts';
import type { Person, Profile } from './types.ts';

type Known = Person & Partial<Profile>;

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

const relations = {
  follow: { on: mutations.follow, off: mutations.unfollow, flag: 'viewerFollows' },
  block: { on: mutations.block, off: mutations.unblock, flag: 'viewerBlocks' },
  mute: { on: mutations.mute, off: mutations.unmute, flag: 'viewerMutes' },
} as const;

/** Shows at once, and is taken back if the server refuses. */
export async function relate(relation: keyof typeof relations, handle: string): Promise<boolean> {
  const { on, off } = relations[relation];
  const known = personOf(handle);
  const before = known.peek();
  if (!before) return false;
  const flag = relation === 'follow' && needsRequest(before) ? 'viewerRequested' : relations[relation].flag;
  const isOn = !before[flag];
  known.value = { ...before, [flag]: isOn, ...(relation === 'block' && isOn && { viewerFollows: false }) };
  try {
    const { user } = await mutate<{ user: Partial<Known> | null }>(isOn ? on : off, { handle });
    if (user) known.value = { ...before, ...known.peek(), ...user };
    return true;
  } catch (error) {
    known.value = before;
    say((error as ApiError).message);
    return false;
  }
}
