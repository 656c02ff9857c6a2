import { domainToASCII } from 'node:url';

/** Of SMTP (RFC 5321), in bytes. */
const [addressBytesMax, localPartBytesMax] = [254, 64];

/** No quotes, and neither `%` nor `!`, by which old servers pass a mail on to another host. */
const word = /^[\p{L}\p{M}\p{N}#$&'*+/=?^_`{|}~-]+$/u;
const label = /^[\p{L}\p{M}\p{N}-]+$/u;

/** One bare e-mail address, with its domain in ASCII and lower case. Undefined for all else: lists, names, line breaks. */
export function readAddress(typed: string): string | undefined {
  // Normalizing takes quadratic time in a run of combining marks.
  if (typed.length > 4 * addressBytesMax) return undefined;
  const [localPart = '', domain = '', ...more] = typed.trim().normalize().split('@');
  if (more.length > 0 || Buffer.byteLength(localPart) > localPartBytesMax || domain.length > addressBytesMax) return undefined;
  if (!localPart.split('.').every((part) => word.test(part)) || !domain.split('.').every((part) => label.test(part))) return undefined;
  // Some servers decode what looks like an encoded word of MIME, and find another address in it.
  if (localPart.includes('=?')) return undefined;
  const address = `${localPart}@${domainToASCII(domain)}`;
  return /@(?:[a-z\d-]+\.)+[a-z][a-z\d-]*$/.test(address) && Buffer.byteLength(address) <= addressBytesMax ? address : undefined;
}
