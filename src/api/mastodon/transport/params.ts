import { isStorable } from '../../../actors/decider.ts';
import { normalizeNewlines } from '../../../text/newlines.ts';
import { Refusal } from './refusal.ts';

/** A value with its name as forms spell it: `poll[options][]`. */
export type Field = readonly [name: string, value: string];

/** JSON can also send null. It counts as absent, except in `Params.clears`. */
export type NullableField = readonly [name: string, value: string | null];

/** The parameters of a request, however they came. Nested ones are asked for as forms spell them: `source[privacy]`. @throws {Refusal} from all. */
export class Params {
  readonly fields: readonly Field[];
  readonly #sent: readonly NullableField[];

  constructor(sent: readonly NullableField[]) {
    const fields = sent.filter((field): field is Field => field[1] !== null);
    if (!fields.every(([, value]) => isStorable(value)))
      throw new Refusal(400, 'A parameter holds a character that no text can hold: NUL, or half of a surrogate pair.');
    this.fields = fields.map(([name, value]) => [name, normalizeNewlines(value)]);
    this.#sent = sent;
  }

  /** As it came, also if it is empty. The last of that name counts. */
  raw(name: string): string | undefined {
    const value = this.fields.findLast(([each]) => each === name)?.[1];
    if (value === undefined && this.has(name)) throw new Refusal(400, `"${name}" has to be one value.`);
    return value;
  }

  /** An empty one counts as none. */
  text(name: string): string | undefined {
    return this.raw(name) || undefined;
  }

  required(name: string): string {
    const value = this.text(name);
    if (value === undefined) throw new Refusal(400, `"${name}" is missing.`);
    return value;
  }

  flag(name: string): boolean | undefined {
    const value = this.text(name);
    if (value === undefined) return undefined;
    if (/^(?:true|t|1|on|yes)$/i.test(value)) return true;
    if (/^(?:false|f|0|off|no)$/i.test(value)) return false;
    throw new Refusal(400, `"${name}" is true or false.`);
  }

  count(name: string): number | undefined {
    const value = this.text(name);
    if (value !== undefined && !/^\d+$/.test(value)) throw new Refusal(400, `"${name}" is a whole number, 0 or more.`);
    return value === undefined ? undefined : Math.min(Number(value), 2 ** 31 - 1);
  }

  /** From `id[]=1`, `id[0]=1` and `id=1`. */
  list(name: string): string[] {
    return this.#below(name).flatMap(([rest, value]) => (value !== '' && /^(?:\[\d*\])?$/.test(rest) ? [value] : []));
  }

  /** From `name[0][key]`, and from `name[][key]`, where a key that comes again begins the next one. */
  records(name: string): Params[] {
    const records = new Map<string, Map<string, string>>();
    let unnumbered = 0;
    for (const [rest, value] of this.#below(name)) {
      const [, number, key] = /^\[(\d*)\]\[(\w+)\]$/.exec(rest) ?? [];
      if (key === undefined) continue;
      if (!number && records.get(`-${unnumbered}`)?.has(key)) unnumbered += 1;
      const id = number || `-${unnumbered}`;
      records.set(id, (records.get(id) ?? new Map<string, string>()).set(key, value));
    }
    return [...records.values()].map((record) => new Params([...record]));
  }

  /** Is there a value that is not empty, of this name or nested in it? */
  has(name: string): boolean {
    return this.#below(name).some(([, value]) => value !== '');
  }

  /** Did it come at all, if only as an empty list? */
  names(name: string): boolean {
    return this.#below(name).length > 0;
  }

  /** Whether the client removes a value, by sending null or an empty string. */
  clears(name: string): boolean {
    return this.#sent.some(([each, value]) => each === name && !value);
  }

  #below(name: string): Field[] {
    return this.fields
      .filter(([each]) => each === name || each.startsWith(`${name}[`))
      .map(([each, value]) => [each.slice(name.length), value]);
  }
}
