import type { AccountKey } from '../../../platform/handle.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { keyOf, type UserRow } from '../rows/user-row.ts';
import { live } from '../sql/live-schema.ts';
import { partsWithUsers, type MentionedPart, type ResolvedName } from '../values/resolved-names.ts';
import type { NetworkServices } from '../context.ts';
import { localNamesIn } from '../values/names-in-text.ts';

/** Splits a text for display. A mention of one of `users` has their current handle, and any other is plain text. */
export function shownParts(text: string, users: readonly UserRow[], resolvedNames?: readonly ResolvedName[]): MentionedPart[] {
  return partsWithUsers(text, users, resolvedNames).map((part) => {
    if (part.type !== 'mention' || part.handle === part.user?.handle) return part;
    return part.user ? { ...part, text: `@${part.user.handle}`, handle: part.user.handle } : { type: 'text', text: part.text };
  });
}

/** The text with the current handles of the `users` whom it mentions. */
export function withCurrentHandles(text: string, users: readonly UserRow[], resolvedNames?: readonly ResolvedName[]): string {
  const parts = shownParts(text, users, resolvedNames);
  return parts.map((part) => part.text).join('');
}

/**
 * Returns `resolvedNames` for a text that can only mean these users, such as a direct message. A name stands for the key in its first entry of
 * `stated`, else for the user who has it, else for the one who had it last.
 */
export async function resolveNamesAmong(
  { database }: Pick<NetworkServices, 'database'>,
  text: string,
  users: readonly UserRow[],
  stated: readonly ResolvedName[] = [],
): Promise<ResolvedName[]> {
  const renamed = users.filter(({ key }) => key !== undefined);
  const known = [...stated, ...renamed.map((user): ResolvedName => [user.handle, keyOf(user)])];
  if (known.every(([name, key]) => name === key)) return [];
  const find = (name: string) => known.find(([each]) => each === name)?.[1] ?? users.find(({ handle }) => handle === name)?.handle;
  const names = localNamesIn(text);
  const unknown = names.filter((name) => !find(name));
  if (unknown.length > 0 && renamed.length > 0) known.push(...(await readFormerHandles(database, renamed, unknown)));
  return names.flatMap((name): ResolvedName[] => {
    const key = find(name) as AccountKey | undefined;
    if (key) return key === name ? [] : [[name, key]];
    // The name is a key that its account has forgotten.
    return renamed.some((user) => user.key === name) ? [[name, null]] : [];
  });
}

async function readFormerHandles(db: Queryable, users: readonly UserRow[], names: readonly string[]): Promise<ResolvedName[]> {
  const rows = await db.query<{ name: string; key: AccountKey }>({
    name: 'former handles among users',
    text: `select handles.handle as name, user_key as key from ${live}.handles join ${live}.users on id = user_id
      where user_id = any($1::uuid[]) and handles.handle = any($2::text[]) order by handles.place desc`,
    values: [plainArray(users.map(({ id }) => id)), names],
  });
  return rows.map(({ name, key }) => [name, key]);
}
