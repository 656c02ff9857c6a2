import { isStorable } from '../../../actors/decider.ts';
import { limits } from '../../../config/limits.ts';
import { parseRecord } from '../../../platform/json.ts';

/** A JSON object that a product attaches to a post or a record. */
export type Data = Readonly<Record<string, unknown>>;

/**
 * `Data` as canonical JSON (RFC 8785), which `encodeData` produces. Commands, events and rows all hold this text, so equal data has equal
 * fingerprints, and only the code that needs the object pays for parsing it.
 */
export type DataJson = string;

/** Returns a new object on every call, or null if the data is absent or was erased. */
export function decodeData(json: DataJson | null | undefined): Data | null {
  return json ? (JSON.parse(json) as Data) : null;
}

/** Checks the data in a command from another node. */
export function isDataJson(json: unknown): json is DataJson {
  return typeof json === 'string' && Buffer.byteLength(json) <= limits.dataBytesMax && isStorable(json) && parseRecord(json) !== undefined;
}
