import type { IncomingMessage } from 'node:http';
import { pipeline, type Readable, type Transform } from 'node:stream';
import { createBrotliDecompress, createUnzip } from 'node:zlib';

export interface Body {
  readonly body: Buffer;
  /** False if the body was too large, broke off, timed out or could not be decompressed. `body` is then its beginning. */
  readonly isComplete: boolean;
}

const decompressors = new Map<string, () => Transform>([
  ['gzip', createUnzip],
  ['deflate', createUnzip],
  ['br', createBrotliDecompress],
]);

export const acceptedEncodings = [...decompressors.keys()].join(', ');

/** `bytesMax` applies both before and after decompression. This never rejects, because the status alone may decide an outcome. */
export async function readBody(response: IncomingMessage, bytesMax: number, onChunk?: (chunk: Buffer) => Promise<void>): Promise<Body> {
  const chunks: Buffer[] = [];
  let [bytes, isComplete] = [0, false];
  try {
    for await (const chunk of decompress(response, bytesMax) as AsyncIterable<Buffer>) {
      if (onChunk) await onChunk(chunk);
      else chunks.push(chunk);
      bytes += chunk.length;
      if (bytes > bytesMax) break;
    }
    isComplete = bytes <= bytesMax;
  } catch {
    // The caller decides whether the beginning is of any use.
  }
  response.destroy();
  return { body: Buffer.concat(chunks, onChunk ? 0 : Math.min(bytes, bytesMax)), isComplete };
}

function decompress(response: IncomingMessage, bytesMax: number): Readable {
  const createDecompressor = decompressors.get(response.headers['content-encoding']?.toLowerCase() ?? '');
  if (createDecompressor === undefined) return response;

  /** An endless compressed stream may decompress to nothing. */
  async function* limited(): AsyncIterable<Buffer> {
    let bytes = 0;
    for await (const chunk of response as AsyncIterable<Buffer>) {
      if (bytes > bytesMax) throw new RangeError('the compressed body is too large');
      bytes += chunk.length;
      yield chunk;
    }
  }
  // Errors reach the reader of the returned stream.
  return pipeline(limited(), createDecompressor(), () => undefined);
}
