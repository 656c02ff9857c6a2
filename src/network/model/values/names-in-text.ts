import { limits } from '../../../config/limits.ts';
import type { AccountKey, Handle } from '../../../platform/handle.ts';
import { handlesIn, isRemoteHandle } from '../../../text/addresses.ts';
import type { ResolvedName } from './resolved-names.ts';

/** Returns null for a name that leads to nobody, and undefined for one that needs no entry in `resolvedNames`. */
export type FindKey = (name: Handle) => AccountKey | null | undefined;

/** The names in a text that can mention a local user. */
export function localNamesIn(text: string): Handle[] {
  if (!/[@\uff20]/.test(text)) return [];
  return (handlesIn(text).filter((name) => !isRemoteHandle(name)) as Handle[]).slice(0, limits.mentionsMax);
}

/** Returns `details.resolvedNames` for a text. */
export function toResolvedNames(text: string, find: FindKey): { readonly resolvedNames?: readonly ResolvedName[] } {
  const resolvedNames = localNamesIn(text).flatMap((name): ResolvedName[] => {
    const key = find(name);
    return key === undefined || key === name ? [] : [[name, key]];
  });
  return resolvedNames.length > 0 ? { resolvedNames } : {};
}

/** The names of a previous version keep their meaning, and `findNew` decides on the others. */
export function keepingNames(
  previous: { readonly text: string; readonly resolvedNames?: readonly ResolvedName[] | null | undefined },
  findNew: FindKey,
): FindKey {
  const kept = localNamesIn(previous.text);
  return (name) => (kept.includes(name) ? previous.resolvedNames?.find(([each]) => each === name)?.[1] : findNew(name));
}
