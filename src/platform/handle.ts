import type { Branded } from './branded.ts';

/** 1 to 30 characters from a-z, 0-9 and _. A handle is never renamed or reassigned. */
export type Handle = Branded<string, 'Handle'>;
