import { limits } from '../../../../config/limits.ts';
import { isStorable } from '../../../../events/fields.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import { externalIdRule, parseExternalId } from '../../../identity/external-users/external-id.ts';
import { parseDate } from './dates.ts';

// Each function throws BAD_USER_INPUT with the field's name, and treats null like an absent field.

export type Fields = Readonly<Record<string, unknown>>;

export function required<Value>(value: Value | undefined, name: string): Value {
  if (value === undefined) throw badUserInput(`"${name}" is missing.`);
  return value;
}

export const readId = (fields: Fields, name: string): string => required(readOptionalId(fields, name), name);

export const readOptionalId = (fields: Fields, name: string): string | undefined =>
  fields[name] == null ? undefined : toId(fields[name], name);

/** A larger number may have been rounded when it was parsed. */
export function toId(value: unknown, name: string): string {
  const text = typeof value === 'number' && Number.isSafeInteger(value) ? String(value) : value;
  if (typeof text !== 'string') throw badUserInput(`"${name}" must be a string, or an integer below 2^53.`);
  const id = parseExternalId(text);
  if (id === undefined) throw badUserInput(`"${name}" ${externalIdRule}.`);
  return id;
}

export function readText(fields: Fields, name: string): string | undefined {
  const value = fields[name] ?? undefined;
  if (value === undefined || (typeof value === 'string' && isStorable(value))) return value;
  throw badUserInput(`"${name}" must be a string without NUL or unpaired surrogates.`);
}

export function readBoolean(fields: Fields, name: string): boolean | undefined {
  const value = fields[name] ?? undefined;
  if (value === undefined || typeof value === 'boolean') return value;
  throw badUserInput(`"${name}" must be true or false.`);
}

/** Accepts the values in any case. */
export function readChoice<const Value extends string>(fields: Fields, name: string, values: readonly Value[]): Value | undefined {
  const given = readText(fields, name)?.toUpperCase();
  const value = values.find((each) => each === given);
  if (value === given) return value;
  throw badUserInput(`"${name}" must be ${values.slice(0, -1).join(', ')} or ${values.at(-1)}.`);
}

/** `now` and the result are in milliseconds since the epoch. */
export function readDate(fields: Fields, name: string, now: number): number | undefined {
  const value = fields[name] ?? undefined;
  if (value === undefined) return undefined;
  const time = typeof value === 'string' ? parseDate(value) : undefined;
  if (time === undefined || time < 0)
    throw badUserInput(`"${name}" must be an ISO 8601 string such as "2019-03-04T10:00:00Z", from 1970 or later.`);
  if (time > now + limits.migrationClockSkewMs) throw badUserInput(`"${name}" is in the future. A time without a zone means UTC.`);
  return time;
}
