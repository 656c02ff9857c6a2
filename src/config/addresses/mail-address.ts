import { domainToASCII } from 'node:url';

/** The limits of SMTP (RFC 5321). */
const [addressBytesMax, localPartBytesMax] = [254, 64];

/** Excludes quotes, and also `%` and `!`, which make old servers relay an email to another host. */
const word = /^[\p{L}\p{M}\p{N}#$&'*+/=?^_`{|}~-]+$/u;
const label = /^[\p{L}\p{M}\p{N}-]+$/u;

/**
 * Parses one bare email address, and converts its domain to lowercase ASCII. Returns undefined for lists, display names and line breaks.
 */
export function parseEmailAddress(input: string): string | undefined {
  // Normalizing takes quadratic time in a run of combining marks.
  if (input.length > 4 * addressBytesMax) return undefined;
  const [localPart = '', domain = '', ...more] = input.trim().normalize().split('@');
  if (more.length > 0 || Buffer.byteLength(localPart) > localPartBytesMax || domain.length > addressBytesMax) return undefined;
  if (!localPart.split('.').every((part) => word.test(part)) || !domain.split('.').every((part) => label.test(part))) return undefined;
  // Some servers decode anything that looks like a MIME encoded word, which could hide a different address.
  if (localPart.includes('=?')) return undefined;
  const address = `${localPart}@${domainToASCII(domain)}`;
  return /@(?:[a-z\d-]+\.)+[a-z][a-z\d-]*$/.test(address) && Buffer.byteLength(address) <= addressBytesMax ? address : undefined;
}
