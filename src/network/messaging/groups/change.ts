import { isId } from '../../../events/event-types.ts';
import type { UserId } from '../../../events/ids.ts';
import { isRecord } from '../../../platform/json.ts';

/**
 * A change to a group is recorded as a message from the member who made it, so it is delivered, reported and erased like any other. A new
 * name is that message's text. The change itself is never erased, because the membership of other users depends on it.
 */
export type GroupChange =
  /** `revision` numbers the group's additions. See `tables.ts`. */
  | { readonly kind: 'add'; readonly userIds: readonly UserId[]; readonly revision: number }
  | { readonly kind: 'rename' }
  | { readonly kind: 'leave' };

export function isGroupChange(value: unknown): value is GroupChange {
  if (!isRecord(value)) return false;
  const { kind, userIds, revision } = value;
  if (kind === 'add') return Array.isArray(userIds) && userIds.length > 0 && userIds.every(isId) && Number.isSafeInteger(revision);
  return kind === 'rename' || kind === 'leave';
}

export const changesMembers = (change: GroupChange | undefined): boolean => change !== undefined && change.kind !== 'rename';

/** A change as its readers see it. */
export interface ChangeRow {
  readonly kind: GroupChange['kind'];
  readonly name: string | null;
  /** The handle is null if the account is suspended or deleted. */
  readonly added: readonly { readonly id: UserId; readonly handle: string | null }[];
}

/** The text for clients that show a change as an ordinary message, such as Mastodon apps. */
export function describeChange({ kind, name, added }: ChangeRow): string {
  switch (kind) {
    case 'add':
      return `[Added ${added.map(({ handle }) => (handle ? `@${handle}` : 'an unavailable account')).join(', ')} to the group]`;
    case 'rename':
      return name === null ? '[Removed the group name]' : `[Named the group “${name}”]`;
    case 'leave':
      return '[Left the group]';
  }
}
