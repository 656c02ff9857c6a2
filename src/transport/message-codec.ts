import { isRecord } from '../platform/json.ts';
import type { Message } from './transport.ts';

// Bytes on the wire: JSON of { type, format, body }. Who knows the type checks the body.

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { fatal: true });

export function encodeMessage(message: Message): Uint8Array {
  return encoder.encode(JSON.stringify(message));
}

/** Undefined where the bytes are no message: anybody on the same NATS may write to a subject. */
export function decodeMessage(bytes: Uint8Array): Message | undefined {
  try {
    const value: unknown = JSON.parse(decoder.decode(bytes));
    return isMessage(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

function isMessage(value: unknown): value is Message {
  return isRecord(value) && typeof value['type'] === 'string' && Number.isSafeInteger(value['format']) && Number(value['format']) >= 1;
}
