import type { Branded } from './branded.ts';

/** A username: 1 to 30 characters from a-z, 0-9 and _, with single dots inside. It can change, and pass to another account. */
export type Handle = Branded<string, 'Handle'>;

/**
 * The handle with which an account was registered, which has no dots, or the address of a remote account. It is permanent, so ids, stored
 * mentions and ActivityPub URIs derive from it. Never treat a name that somebody typed as a key: resolve it.
 */
export type AccountKey = Handle & { readonly isAccountKey: true };

/** Starts the handle of a user who was created without one. */
export const generatedHandlePrefix = 'user_';

export const generatedHandlePattern = `${generatedHandlePrefix}[0-9a-f]{16}`;

export const toGeneratedHandle = (hexDigits: string): AccountKey => (generatedHandlePrefix + hexDigits.slice(0, 16)) as AccountKey;
