import { finished } from 'node:stream/promises';
import { createGunzip } from 'node:zlib';

const outputChunkBytes = 1024 * 1024;
/** Only a file that was made to fill a disk expands this much. */
const expansionMax = 1000;

/**
 * Decompresses gzip, and passes other input through, because some browsers decompress what they download. Unlike a stream, which discards
 * its buffer when it fails, this yields the output of every chunk before the one that fails.
 * @throws an error whose code starts with `Z_` if the input is damaged.
 */
export async function* decompress(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  const output: Buffer[] = [];
  const gunzip = createGunzip({ chunkSize: outputChunkBytes }).on('data', (chunk: Buffer) => output.push(chunk));
  const ended = finished(gunzip);
  ended.catch(() => undefined);
  let isGzip: boolean | undefined;
  let outputBytes = 0;
  try {
    for await (const chunk of chunks) {
      isGzip ??= chunk[0] === 0x1f && chunk[1] === 0x8b;
      if (!isGzip) {
        yield chunk;
        continue;
      }
      // A write that fails never calls back.
      await Promise.race([ended, new Promise((resolve) => gunzip.write(chunk, resolve))]);
      for (const { length } of output) outputBytes += length;
      if (outputBytes > expansionMax * gunzip.bytesWritten) throw new Error(`it expands to more than ${expansionMax} times its size`);
      yield* output.splice(0);
    }
    if (!isGzip) return;
    gunzip.end();
    await ended;
    yield* output;
  } finally {
    gunzip.destroy();
  }
}
