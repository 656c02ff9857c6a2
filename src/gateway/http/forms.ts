import { limits } from '../../config/limits.ts';
import { normalizeNewlines } from '../../text/newlines.ts';

export const tooManyFields = `A request can have at most ${limits.requestFieldsMax} fields.`;

/** Parses an `application/x-www-form-urlencoded` body. Returns undefined if it has too many fields. */
export function parseForm(text: string): [name: string, value: string][] | undefined {
  if (text.split('&', limits.requestFieldsMax + 1).length > limits.requestFieldsMax) return undefined;
  return Array.from(new URLSearchParams(text), ([name, value]) => [name, normalizeNewlines(value)]);
}
