import { tooManyFields } from '../../../gateway/http/forms.ts';
import { parseRecord } from '../../../platform/json.ts';
import { limits } from '../../../config/limits.ts';
import type { NullableField } from './params.ts';
import { MastodonError } from './errors.ts';

const depthMax = 5;
/** No parameter has a longer key, and every value nested below one would repeat it. */
const keyLengthMax = 64;

/** Strings are matched only to skip them. This takes linear time in valid JSON, where every string ends. */
const stringOrLongInteger = /"[^"\\]*(?:\\.[^"\\]*)*"|(?<![\d.eE+-])(-?\d{16,})(?![\d.eE])/g;

/**
 * Flattens a JSON object into the fields that a form would have. Returns undefined for any other text.
 * @throws {MastodonError}
 */
export function parseJsonFields(text: string): NullableField[] | undefined {
  if (text.trim() === 'null') return [];
  const record = parseRecord(text);
  if (record === undefined) return undefined;
  checkSize(record);
  // Python clients send ids as numbers, and `JSON.parse` rounds integers of that length.
  const quoted = text.replace(stringOrLongInteger, (token, integer?: string) => (integer ? `"${integer}"` : token));
  return flatten(quoted === text ? record : JSON.parse(quoted));
}

function checkSize(record: object): void {
  let count = 0;
  function visit(value: unknown, depth: number): void {
    if (depth > depthMax) throw new MastodonError(400, 'The body is nested too deeply.');
    if (typeof value !== 'object' || value === null) return;
    const children: readonly unknown[] = Array.isArray(value) ? value : Object.values(value);
    count += children.length;
    if (count > limits.requestFieldsMax) throw new MastodonError(413, tooManyFields);
    for (const child of children) visit(child, depth + 1);
  }
  visit(record, 0);
}

function flatten(value: unknown, name?: string): NullableField[] {
  const field = (text: string | null): NullableField[] => [[name ?? '', text]];
  if (value === null || typeof value === 'string') return field(value);
  // A float such as 1e17 has lost its last digits, and might be the id of something else.
  if (typeof value === 'number' && value > Number.MAX_SAFE_INTEGER)
    throw new MastodonError(400, `Send "${name}" as a string or an integer.`);
  if (typeof value !== 'object') return field(JSON.stringify(value));
  if (Array.isArray(value) && value.length === 0) return field('');
  // Such a list can also be sent as an object whose keys are indexes.
  if (name?.endsWith('_attributes') && Object.keys(value).length === 0) return field('');
  return Object.entries(value).flatMap(([key, child]) =>
    key.length > keyLengthMax ? [] : flatten(child, name === undefined ? key : `${name}[${key}]`),
  );
}
