import { limits } from '../config/limits.ts';

export const tooManyFields = `A request can have at most ${limits.requestFieldsMax} fields.`;

/** Parses an `application/x-www-form-urlencoded` body. Returns undefined if it has too many fields. */
export function parseForm(text: string): [name: string, value: string][] | undefined {
  if (text.split('&', limits.requestFieldsMax + 1).length > limits.requestFieldsMax) return undefined;
  return Array.from(new URLSearchParams(text), ([name, value]) => [name, normalizeNewlines(value)]);
}

/** HTML forms and `FormData` send every line break as CRLF, whatever the user typed. */
export function normalizeNewlines(text: string): string {
  return text.replaceAll('\r\n', '\n');
}
