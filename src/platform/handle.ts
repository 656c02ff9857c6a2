import type { Branded } from './branded.ts';

/** 1 to 30 characters from a-z, 0-9 and _. A handle is never renamed or reassigned. */
export type Handle = Branded<string, 'Handle'>;

/** Starts the handle of a user who was created without one. */
export const generatedHandlePrefix = 'user_';

export const generatedHandlePattern = `${generatedHandlePrefix}[0-9a-f]{16}`;

export const toGeneratedHandle = (hexDigits: string): Handle => (generatedHandlePrefix + hexDigits.slice(0, 16)) as Handle;
