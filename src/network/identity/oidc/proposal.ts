import { nameIdOf } from '../../../events/ids.ts';
import type { Handle } from '../../../platform/handle.ts';
import { limits } from '../../../config/limits.ts';
import { parseName } from '../accounts/names.ts';
import type { NetworkServices } from '../../model/context.ts';
import { live } from '../../model/sql/live-schema.ts';
import { normalize } from '../../../text/normalize.ts';

type Claims = Readonly<Record<string, unknown>>;

/** Suggests a handle that is neither registered nor reserved. */
export async function proposeHandle({ database, operators, namespace }: NetworkServices, claims: Claims): Promise<Handle | undefined> {
  const handles = handlesFor(claims) as Handle[];
  const taken = await database.query<{ handle: Handle }>({
    text: `select handle from unnest($1::text[], $2::uuid[]) as wanted (handle, id)
      where exists (select from ${live}.handles where name_id = wanted.id) or exists (select from ${live}.users where users.id = wanted.id)`,
    values: [handles, handles.map((handle) => nameIdOf(handle, namespace))],
  });
  return handles.find((handle) => !taken.some((user) => user.handle === handle) && !operators.isReserved(nameIdOf(handle, namespace)));
}

/**
 * Returns candidate handles, best first: `maría.jo@uni` gives `maria_jo`, `maria_jo2` and so on. Empty if the claims contain no Latin
 * letters or digits.
 */
export function handlesFor(claims: Claims): string[] {
  const stem = ['preferred_username', 'nickname', 'email', 'name'].map((claim) => stemOf(claims[claim])).find(Boolean);
  return stem ? ['', ...'23456789'].map((suffix) => stem.slice(0, limits.handleLengthMax - suffix.length) + suffix) : [];
}

/** Returns undefined if the claim is not a valid display name. */
export function nameFor({ name }: Claims): string | undefined {
  try {
    return typeof name === 'string' ? parseName(name) : undefined;
  } catch {
    return undefined;
  }
}

function stemOf(claim: unknown): string | undefined {
  if (typeof claim !== 'string') return undefined;
  const plain = normalize(claim.split('@')[0]!, 'NFKD').replaceAll(/\p{M}/gu, '').toLowerCase().replaceAll('ß', 'ss');
  return plain.match(/[a-z\d]+/g)?.join('_');
}
