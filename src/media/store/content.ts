import { createHash } from 'node:crypto';
import type { Readable } from 'node:stream';
import { digestOf, type Digest } from '../digest.ts';

/** A file that is ready to be streamed to a store. */
export interface StreamedContent extends Digest {
  /** In base64. A bucket with a lock refuses uploads without a checksum, and this is the one that every provider accepts. */
  readonly md5: string;
  /** Called again for each attempt. */
  readonly read: () => Readable;
}

/** Reads the file once, for both checksums. */
export async function prepareContent(read: () => Readable): Promise<StreamedContent> {
  const md5 = createHash('md5');
  async function* chunks(): AsyncGenerator<Buffer> {
    for await (const chunk of read() as AsyncIterable<Buffer>) {
      md5.update(chunk);
      yield chunk;
    }
  }
  return { ...(await digestOf(chunks())), md5: md5.digest('base64'), read };
}

export function checksumsOf(content: Buffer | StreamedContent): Pick<StreamedContent, 'sha256' | 'md5'> {
  if (!Buffer.isBuffer(content)) return content;
  return { sha256: createHash('sha256').update(content).digest('hex'), md5: createHash('md5').update(content).digest('base64') };
}
