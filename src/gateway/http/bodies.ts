import { isUtf8 } from 'node:buffer';
import type { IncomingMessage } from 'node:http';
import { errorCodes } from 'fastify';
import { limits } from '../../config/limits.ts';
import { badUserInput } from '../errors.ts';
import { CompressedBody } from './faults.ts';

/** @throws BAD_USER_INPUT and errors about bodies that `describeFault` knows. */
export async function readText(payload: IncomingMessage): Promise<string> {
  if ((payload.headers['content-encoding'] ?? 'identity') !== 'identity') throw new CompressedBody();
  const body = await readBody(payload);
  // Other bytes would become question marks without a word.
  if (!isUtf8(body)) throw badUserInput('The body is not UTF-8.');
  return body.toString();
}

/**
 * Reads a body into one buffer. Fastify keeps each chunk until the last has come. A client may send single bytes, and each chunk takes hundreds of bytes of
 * memory. @throws when there are more than `limits.bodyBytesMax`, or the client goes away.
 */
function readBody(payload: IncomingMessage): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    let room = Buffer.alloc(0);
    let length = 0;
    if (Number(payload.headers['content-length']) > limits.bodyBytesMax) return reject(new errorCodes.FST_ERR_CTP_BODY_TOO_LARGE());
    payload.on('data', take);
    payload.once('end', () => resolve(room.subarray(0, length)));
    payload.once('error', () => reject(badUserInput('The body broke off.')));

    function take(chunk: Buffer): void {
      const longer = length + chunk.length;
      if (longer > limits.bodyBytesMax) {
        payload.off('data', take);
        return reject(new errorCodes.FST_ERR_CTP_BODY_TOO_LARGE());
      }
      if (longer > room.length) {
        const grown = Buffer.allocUnsafe(Math.max(longer, 2 * room.length));
        room.copy(grown, 0, 0, length);
        room = grown;
      }
      chunk.copy(room, length);
      length = longer;
    }
  });
}
