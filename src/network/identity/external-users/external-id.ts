import { limits } from '../../../config/limits.ts';

export const externalIdRule = `must have 1 to ${limits.externalIdBytesMax} bytes, without control characters`;

/** External ids are opaque: they are never trimmed, normalized or case-folded. */
export function parseExternalId(text: string): string | undefined {
  return Buffer.byteLength(text) <= limits.externalIdBytesMax && /^[^\p{Cc}\p{Cs}]+$/u.test(text) ? text : undefined;
}
