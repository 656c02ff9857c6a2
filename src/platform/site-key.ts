import { createCipheriv, createDecipheriv, hkdfSync, createHmac } from 'node:crypto';
import type { Random } from './random.ts';

/**
 * Encrypts secrets that the server must read again, with a key that is in neither the database nor the event log.
 *
 * `purpose` names the kind of secret and, where there is one, its owner: `push access token:SESSION`. A value opens only with the
 * purpose that sealed it, so it cannot be moved to another row. Purposes are part of the stored format and must never change.
 */
export interface SiteKey {
  /** Returns ASCII text, which differs on every call. */
  seal(purpose: string, secret: string): string;
  /** Returns undefined if the value was altered, or was sealed with another key or purpose. */
  open(purpose: string, sealed: string): string | undefined;
  /** Returns a hash in hexadecimal, with which nobody can test a guess unless they have the key. */
  digest(purpose: string, text: string): string;
}

const keyBytes = 32;
const nonceBytes = 12;
const tagBytes = 16;
/** Format 1 is AES-256-GCM under HKDF-SHA-256(site key, purpose), stored as base64url of nonce, ciphertext and tag. */
const formatPrefix = 'v1.';

/** `hex` comes from `parseSiteKey` or `generateSiteKey`. */
export function createSiteKey(hex: string, random: Random): SiteKey {
  const keyFor = (purpose: string): Buffer => Buffer.from(hkdfSync('sha256', Buffer.from(hex, 'hex'), 'starling', purpose, keyBytes));

  // A migration hashes many ids in a row, and deriving the key costs more than each hash.
  let last: { readonly purpose: string; readonly key: Buffer } | undefined;
  return {
    digest(purpose, text) {
      if (last?.purpose !== purpose) last = { purpose, key: keyFor(purpose) };
      return createHmac('sha256', last.key).update(text).digest('hex');
    },
    seal(purpose, secret) {
      const nonce = random.bytes(nonceBytes);
      const cipher = createCipheriv('aes-256-gcm', keyFor(purpose), nonce);
      return (
        formatPrefix + Buffer.concat([nonce, cipher.update(secret, 'utf8'), cipher.final(), cipher.getAuthTag()]).toString('base64url')
      );
    },

    open(purpose, sealed) {
      const bytes = Buffer.from(sealed.slice(formatPrefix.length), 'base64url');
      if (!sealed.startsWith(formatPrefix) || bytes.length < nonceBytes + tagBytes) return undefined;
      const decipher = createDecipheriv('aes-256-gcm', keyFor(purpose), bytes.subarray(0, nonceBytes), { authTagLength: tagBytes });
      decipher.setAuthTag(bytes.subarray(-tagBytes));
      try {
        return Buffer.concat([decipher.update(bytes.subarray(nonceBytes, -tagBytes)), decipher.final()]).toString('utf8');
      } catch {
        return undefined;
      }
    },
  };
}

export function generateSiteKey(random: Random): string {
  return Buffer.from(random.bytes(keyBytes)).toString('hex');
}

/** @throws {Error} whose message does not repeat the text, which is secret. */
export function parseSiteKey(text: string): string {
  const hex = text.trim().toLowerCase();
  if (/^[\da-f]{64}$/.test(hex)) return hex;
  throw new Error('must be 64 hexadecimal digits: use the contents of site.key, or generate a key with "openssl rand -hex 32"');
}
