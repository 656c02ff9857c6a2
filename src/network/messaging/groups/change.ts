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
  | { readonly kind: 'remove'; readonly userId: UserId }
  | { readonly kind: 'rename' }
  | { readonly kind: 'leave' };

export function isGroupChange(value: unknown): value is GroupChange {
  if (!isRecord(value)) return false;
  const { kind, userId, userIds, revision } = value;
  if (kind === 'remove') return isId(userId);
  if (kind === 'add') return Array.isArray(userIds) && userIds.length > 0 && userIds.every(isId) && Number.isSafeInteger(revision);
  return kind === 'rename' || kind === 'leave';
}

export const changesMembers = (change: GroupChange | undefined): boolean => change !== undefined && change.kind !== 'rename';

/** Whether a change neither notifies anyone nor counts as unread. An addition does both, because it shows new members the group. */
export const isQuietChange = (change: Pick<GroupChange, 'kind'> | null | undefined): boolean => (change?.kind ?? 'add') !== 'add';

/** The users whom a change adds or removes. Someone who leaves is the sender. */
export function subjectsOf(change: GroupChange): readonly UserId[] {
  return change.kind === 'add' ? change.userIds : change.kind === 'remove' ? [change.userId] : [];
}

/** A change as its readers see it. */
export interface ChangeRow {
  readonly kind: GroupChange['kind'];
  readonly name: string | null;
  /** See `subjectsOf`. The handle is null if the account is suspended or deleted. */
  readonly subjects: readonly { readonly id: UserId; readonly handle: string | null }[];
}

/** The text for clients that show a change as an ordinary message, such as Mastodon apps. */
export function describeChange({ kind, name, subjects }: ChangeRow): string {
  const handles = subjects.map(({ handle }) => (handle ? `@${handle}` : 'an unavailable account')).join(', ');
  switch (kind) {
    case 'add':
      return `[Added ${handles} to the group]`;
    case 'remove':
      return `[Removed ${handles} from the group]`;
    case 'rename':
      return name === null ? '[Removed the group name]' : `[Named the group “${name}”]`;
    case 'leave':
      return '[Left the group]';
  }
}
