import { createHmac, hash } from 'node:crypto';
import type { Random } from '../../../../platform/random.ts';

/** Crockford's Base32 omits i, l, o and u, which makes codes easier to copy by hand. 16 characters give 80 bits. */
const alphabet = '0123456789abcdefghjkmnpqrstvwxyz';

const toCode = (bytes: Uint8Array): string => Array.from(bytes.subarray(0, 16), (byte) => alphabet[byte % alphabet.length]).join('');

export const newCode = (random: Random): string => toCode(random.bytes(16));

/** Gives every attempt of a request the same code. A command id can be guessed, so the key is the log's namespace, as for media URLs. */
export const codeOfRequest = (namespace: string, request: readonly unknown[]): string =>
  toCode(
    createHmac('sha256', namespace)
      .update(`invitation code ${JSON.stringify(request)}`)
      .digest(),
  );

/** The code is in the URL fragment, so proxies do not log it. */
export const invitationUrl = ({ code, isLink }: { readonly code: string; readonly isLink?: boolean }, publicUrl: string): string =>
  `${publicUrl}${isLink ? '/channels' : ''}/join#${code}`;

/** The result is stored in the log, so never change how it is computed. */
export const invitationIdOf = (code: string): string => hash('sha256', code).slice(0, 32);

export const isInvitationId = (text: string): boolean => /^[\da-f]{32}$/.test(text);

/** `invitationIdOf` as an SQL expression. */
export const invitationIdSql = (code: string): string => `left(encode(sha256(convert_to(${code}, 'UTF8')), 'hex'), 32)`;

/** Normalizes a hand-typed code or a pasted link, ignoring punctuation. */
export function normalizeCode(input: string): string {
  const code = input.slice(input.lastIndexOf('#') + 1).toLowerCase();
  return code
    .replaceAll(/[^a-z\d]/g, '')
    .replaceAll('o', '0')
    .replaceAll(/[il]/g, '1');
}
