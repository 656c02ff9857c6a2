import { isStorable } from '../../../actors/decider.ts';
import { normalizeNewlines } from '../../../text/newlines.ts';
import { MastodonError } from './errors.ts';

/** A name in form notation, such as `poll[options][]`, and its value. */
export type Field = readonly [name: string, value: string];

/** JSON can also send null. It counts as absent, except in `Params.clears`. */
export type NullableField = readonly [name: string, value: string | null];

/**
 * A request's parameters from all sources. Nested ones use form notation, such as `source[privacy]`. Methods throw `MastodonError` for
 * malformed values.
 */
export class Params {
  readonly fields: readonly Field[];
  readonly #sent: readonly NullableField[];

  constructor(sent: readonly NullableField[]) {
    const fields = sent.filter((field): field is Field => field[1] !== null);
    if (!fields.every(([, value]) => isStorable(value)))
      throw new MastodonError(400, 'Parameters cannot contain NUL characters or unpaired surrogates.');
    this.fields = fields.map(([name, value]) => [name, normalizeNewlines(value)]);
    this.#sent = sent;
  }

  /** Returns the value even if it is empty. If the name is repeated, the last value wins. */
  raw(name: string): string | undefined {
    const value = this.fields.findLast(([each]) => each === name)?.[1];
    if (value === undefined && this.has(name)) throw new MastodonError(400, `"${name}" must be a single value.`);
    return value;
  }

  /** Treats an empty value as absent. */
  text(name: string): string | undefined {
    return this.raw(name) || undefined;
  }

  required(name: string): string {
    const value = this.text(name);
    if (value === undefined) throw new MastodonError(400, `"${name}" is missing.`);
    return value;
  }

  flag(name: string): boolean | undefined {
    const value = this.text(name);
    if (value === undefined) return undefined;
    if (/^(?:true|t|1|on|yes)$/i.test(value)) return true;
    if (/^(?:false|f|0|off|no)$/i.test(value)) return false;
    throw new MastodonError(400, `"${name}" must be true or false.`);
  }

  count(name: string): number | undefined {
    const value = this.text(name);
    if (value !== undefined && !/^\d+$/.test(value)) throw new MastodonError(400, `"${name}" must be a non-negative integer.`);
    return value === undefined ? undefined : Math.min(Number(value), 2 ** 31 - 1);
  }

  /** Accepts `id[]=1`, `id[0]=1` and `id=1`. */
  list(name: string): string[] {
    return this.#withPrefix(name).flatMap(([rest, value]) => (value !== '' && /^(?:\[\d*\])?$/.test(rest) ? [value] : []));
  }

  /** Accepts `name[0][key]` and `name[][key]`. In the second form, a repeated key starts a new record. */
  records(name: string): Params[] {
    const records = new Map<string, Map<string, string>>();
    let unnumbered = 0;
    for (const [rest, value] of this.#withPrefix(name)) {
      const [, number, key] = /^\[(\d*)\]\[(\w+)\]$/.exec(rest) ?? [];
      if (key === undefined) continue;
      if (!number && records.get(`-${unnumbered}`)?.has(key)) unnumbered += 1;
      const id = number || `-${unnumbered}`;
      records.set(id, (records.get(id) ?? new Map<string, string>()).set(key, value));
    }
    return [...records.values()].map((record) => new Params([...record]));
  }

  /** Whether this parameter, or one nested in it, has a non-empty value. */
  has(name: string): boolean {
    return this.#withPrefix(name).some(([, value]) => value !== '');
  }

  /** Whether the parameter was sent at all, even as an empty list. */
  wasSent(name: string): boolean {
    return this.#withPrefix(name).length > 0;
  }

  /** Whether the client removes a value, by sending null or an empty string. */
  clears(name: string): boolean {
    return this.#sent.some(([each, value]) => each === name && !value);
  }

  #withPrefix(name: string): Field[] {
    return this.fields
      .filter(([each]) => each === name || each.startsWith(`${name}[`))
      .map(([each, value]) => [each.slice(name.length), value]);
  }
}
