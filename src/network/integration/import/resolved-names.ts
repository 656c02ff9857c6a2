import { limits } from '../../../config/limits.ts';
import type { AccountKey, Handle } from '../../../platform/handle.ts';
import { handlesIn, isRemoteHandle } from '../../../text/addresses.ts';
import type { PostDetails } from '../../content/posts/details.ts';
import type { ResolvedName } from '../../model/values/resolved-names.ts';

export function localNamesIn(text: string): Handle[] {
  if (!/[@\uff20]/.test(text)) return [];
  return (handlesIn(text).filter((name) => !isRemoteHandle(name)) as Handle[]).slice(0, limits.mentionsMax);
}

/**
 * Returns `details.resolvedNames` for a text that an import or a migration writes. `find` returns null for a name that leads to nobody, and
 * undefined for one that needs no entry.
 */
export function resolveImportedNames(
  text: string,
  find: (name: Handle) => AccountKey | null | undefined,
): Pick<PostDetails, 'resolvedNames'> {
  const resolvedNames = localNamesIn(text).flatMap((name): ResolvedName[] => {
    const key = find(name);
    return key === undefined || key === name ? [] : [[name, key]];
  });
  return resolvedNames.length > 0 ? { resolvedNames } : {};
}

/** A `find` under which the names of a previous version keep their meaning, and `findNew` decides on the others. */
export function keepingNames(
  previous: { readonly text: string; readonly resolvedNames: readonly ResolvedName[] | null },
  findNew: (name: Handle) => AccountKey | null | undefined,
): typeof findNew {
  const kept = localNamesIn(previous.text);
  return (name) => (kept.includes(name) ? previous.resolvedNames?.find(([each]) => each === name)?.[1] : findNew(name));
}
