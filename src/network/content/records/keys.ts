import { isStorable } from '../../../actors/decider.ts';
import { limits } from '../../../config/limits.ts';
import { isTimedId } from '../../../events/ids.ts';

/** A UUIDv7. It is not derived from the key, because it stays in the log after the key is erased, and would let anyone test a guess. */
export type RecordId = string & { readonly brand: 'RecordId' };

/** A user has at most one record for each collection and key. */
export type RecordKey = {
  readonly collection: string;
  /** Empty only in an event that was erased. */
  readonly key: string;
};

export function parseRecordId(text: string): RecordId | undefined {
  return isTimedId(text) ? (text as RecordId) : undefined;
}

export function isCollectionName(name: unknown): name is string {
  return typeof name === 'string' && name.length <= limits.recordCollectionLengthMax && /^[a-z][a-z\d_]*$/.test(name);
}

export function isRecordKey(key: unknown): key is string {
  return typeof key === 'string' && key !== '' && Buffer.byteLength(key) <= limits.recordKeyBytesMax && isStorable(key);
}
