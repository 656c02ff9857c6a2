import type { ColumnType } from '../../../../bin/extension.d.ts';
import { isStorable } from '../../../actors/decider.ts';
import { limits } from '../../../config/limits.ts';
import { isPlainObject } from '../../../platform/json.ts';

interface ColumnCodec {
  /** Completes the sentence "The column must be …". */
  readonly expected: string;
  /** Returns a JSON value that PostgreSQL is certain to accept for the type, or undefined. A rejected value would fail a whole batch. */
  readonly encode: (value: unknown) => unknown;
}

const keepIf = (isValid: (value: unknown) => boolean) => (value: unknown) => (isValid(value) ? value : undefined);
const isText = (value: unknown): value is string => typeof value === 'string' && isStorable(value);

export const columnTypes: Readonly<Record<ColumnType, ColumnCodec>> = {
  text: { expected: 'a string without NUL or unpaired surrogates', encode: keepIf(isText) },
  integer: { expected: 'a 32-bit integer', encode: (value) => encodeInteger(value, 32) },
  bigint: { expected: 'a safe integer or a 64-bit BigInt', encode: (value) => encodeInteger(value, 64) },
  'double precision': { expected: 'a finite number', encode: keepIf(Number.isFinite) },
  boolean: { expected: 'true or false', encode: keepIf((value) => typeof value === 'boolean') },
  timestamptz: { expected: 'a Date or an ISO 8601 time with an offset, in the years 1 to 9999', encode: encodeTime },
  uuid: { expected: 'a UUID', encode: keepIf((value) => isText(value) && /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i.test(value)) },
  jsonb: {
    expected: `a JSON value without NUL or unpaired surrogates, at most ${limits.extensionJsonDepthMax} levels deep`,
    encode: keepIf((value) => isJson(value, limits.extensionJsonDepthMax)),
  },
};

function encodeInteger(value: unknown, bits: number): string | undefined {
  const integer = Number.isSafeInteger(value) ? BigInt(value as number) : value;
  return typeof integer === 'bigint' && BigInt.asIntN(bits, integer) === integer ? String(integer) : undefined;
}

/** A time without an offset would depend on the time zone of the node. */
const isoTime = /^\d{4}-\d\d-\d\dT\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d:\d\d)$/;

function encodeTime(value: unknown): string | undefined {
  const time = typeof value === 'string' && isoTime.test(value) ? new Date(value) : value;
  return time instanceof Date && time.getUTCFullYear() >= 1 && time.getUTCFullYear() <= 9999 ? time.toISOString() : undefined;
}

function isJson(value: unknown, depthLeft: number): boolean {
  if (value === null || value === undefined || typeof value === 'boolean' || Number.isFinite(value) || isText(value)) return true;
  if (depthLeft === 0 || !(Array.isArray(value) || isPlainObject(value))) return false;
  return Object.entries(value).every(([key, entry]) => isText(key) && isJson(entry, depthLeft - 1));
}
