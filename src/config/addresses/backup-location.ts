import { parseStoreAddress, type StoreAddress } from './media-store.ts';

/** Matches an S3 URL even if its scheme is missing or mistyped. */
export const hasCredentials = (text: string): boolean => /^[^/]*:.*@/.test(text);

/** @throws {TypeError} for a mistyped URL, whose secret would otherwise appear in messages as part of a path. */
export function parseBackupAddress(text: string): StoreAddress {
  if (hasCredentials(text) && !text.includes('://'))
    throw new TypeError('an S3 URL must begin with https://. If this is a path, begin it with ./');
  return parseStoreAddress(text);
}
