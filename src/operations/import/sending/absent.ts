import type { Handle } from '../../../platform/handle.ts';
import { type FileUser, handleOf } from '../users.ts';

export type Absence = 'suspended' | 'deleted';

/** Whom the files name, and who may not act any more. All that concerns them is left out. */
export interface Absent {
  add(user: FileUser, absence: Absence): void;
  has(user: FileUser | undefined): boolean;
  /** By their handles. */
  list(): readonly AbsentUser[];
}

export interface AbsentUser {
  readonly handle: Handle;
  readonly absence: Absence;
}

export function createAbsent(): Absent {
  const absences = new Map<FileUser, Absence>();
  return {
    add: (user, absence) => void absences.set(user, absence),
    has: (user) => absences.size > 0 && user !== undefined && absences.has(user),
    list: () =>
      [...absences].map(([user, absence]) => ({ handle: handleOf(user), absence })).toSorted((a, b) => (a.handle < b.handle ? -1 : 1)),
  };
}
