import type { Handle } from '../../platform/handle.ts';
import { type FileUser, handleOf } from '../users.ts';

export type InactiveReason = 'suspended' | 'deleted';

/** The users in the files who are suspended or deleted. The import skips everything that involves them. */
export interface InactiveUsers {
  add(user: FileUser, absence: InactiveReason): void;
  has(user: FileUser | undefined): boolean;
  /** Sorted by handle. */
  list(): readonly InactiveUser[];
}

export interface InactiveUser {
  readonly handle: Handle;
  readonly absence: InactiveReason;
}

export function createInactiveUsers(): InactiveUsers {
  const reasons = new Map<FileUser, InactiveReason>();
  return {
    add: (user, absence) => void reasons.set(user, absence),
    has: (user) => reasons.size > 0 && user !== undefined && reasons.has(user),
    list: () =>
      [...reasons].map(([user, absence]) => ({ handle: handleOf(user), absence })).toSorted((a, b) => (a.handle < b.handle ? -1 : 1)),
  };
}
