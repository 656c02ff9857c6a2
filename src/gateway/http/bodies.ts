import { isUtf8 } from 'node:buffer';
import type { IncomingMessage } from 'node:http';
import { errorCodes } from 'fastify';
import { limits } from '../../config/limits.ts';
import { badUserInput } from '../errors.ts';
import { CompressedBody } from './request-errors.ts';

/** @throws BAD_USER_INPUT, or a body error that `describeRequestError` recognizes. */
export async function readText(payload: IncomingMessage): Promise<string> {
  if ((payload.headers['content-encoding'] ?? 'identity') !== 'identity') throw new CompressedBody();
  const body = await readBody(payload, limits.bodyBytesMax);
  // Decoding would silently replace invalid bytes.
  if (!isUtf8(body)) throw badUserInput('The body is not UTF-8.');
  return body.toString();
}

/**
 * Reads the body into a single buffer. Fastify retains every chunk until the end, at hundreds of bytes each, which a client could exploit
 * by sending one byte at a time.
 * @throws if the body exceeds `bytesMax` or the client disconnects.
 */
export function readBody(payload: IncomingMessage, bytesMax: number): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    let buffer = Buffer.alloc(0);
    let length = 0;
    if (Number(payload.headers['content-length']) > bytesMax) return reject(new errorCodes.FST_ERR_CTP_BODY_TOO_LARGE());
    payload.on('data', onData);
    payload.once('end', () => resolve(buffer.subarray(0, length)));
    payload.once('error', () => reject(badUserInput('The request body is incomplete.')));

    function onData(chunk: Buffer): void {
      const newLength = length + chunk.length;
      if (newLength > bytesMax) {
        payload.off('data', onData);
        return reject(new errorCodes.FST_ERR_CTP_BODY_TOO_LARGE());
      }
      if (newLength > buffer.length) {
        const grown = Buffer.allocUnsafe(Math.max(newLength, 2 * buffer.length));
        buffer.copy(grown, 0, 0, length);
        buffer = grown;
      }
      chunk.copy(buffer, length);
      length = newLength;
    }
  });
}
