import { isId } from '../../../events/event-types.ts';
import type { AccountKey } from '../../../platform/handle.ts';
import { isRemoteHandle, textPartsWithAddresses } from '../../../text/addresses.ts';
import type { TextPart } from '../../../text/text-parts.ts';
import { keyOf, type UserRow } from '../rows/user-row.ts';

/** A name in a post's text that is not the key of the account it stood for when it was written. With null, it stood for nobody. */
export type ResolvedName = readonly [name: string, key: AccountKey | null];

export const isResolvedName = (value: unknown): value is ResolvedName =>
  Array.isArray(value) && value.length === 2 && isId(value[0]) && (value[1] === null || isId(value[1]));

/** The key that a name in a text stands for. The account may not exist. No local key has a dot. */
export function keyOfName(name: string, resolvedNames: readonly ResolvedName[] | undefined): AccountKey | undefined {
  const resolved = resolvedNames?.find(([each]) => each === name);
  if (resolved) return resolved[1] ?? undefined;
  return name.includes('.') && !isRemoteHandle(name) ? undefined : (name as AccountKey);
}

/** A part of a text. A mention has its user, if that is one of those given. */
export type MentionedPart = TextPart & { readonly user?: UserRow | undefined };

/** Splits a text, and connects its mentions to the users whom it mentions. */
export function partsWithUsers(text: string, users: readonly UserRow[], resolvedNames?: readonly ResolvedName[]): MentionedPart[] {
  const find = (name: string): UserRow | undefined => {
    const key = keyOfName(name, resolvedNames);
    return users.find((user) => keyOf(user) === key);
  };
  return textPartsWithAddresses(text, (name) => find(name) !== undefined).map((part) =>
    part.type === 'mention' ? { ...part, user: find(part.handle) } : part,
  );
}
