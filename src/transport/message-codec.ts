import { isRecord } from '../platform/json.ts';
import type { Message } from './transport.ts';

// The wire format is the JSON of a `Message`. The handler of each type validates the body.

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { fatal: true });

export function encodeMessage(message: Message): Uint8Array {
  return encoder.encode(JSON.stringify(message));
}

/** Returns undefined for invalid input, which is possible because any client of the same NATS server can publish to our subjects. */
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
