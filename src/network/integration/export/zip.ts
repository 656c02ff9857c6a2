import { Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import { ZipFile } from 'yazl';
import type { ExportedFile } from '../../model/export/exporter.ts';

/** Streams a ZIP with backpressure. An error destroys the stream, so that a partial archive cannot be mistaken for a complete one. */
export function createZipStream(files: AsyncIterable<ExportedFile>): Readable {
  const zip = new ZipFile();
  const output = zip.outputStream as Readable;
  let current: Readable | undefined;
  // yazl propagates neither input errors nor the closing of its output.
  output.once('close', () => current?.destroy());
  zip.on('error', (error: Error) => output.destroy(error));

  async function write(): Promise<void> {
    for await (const { name, content } of files) {
      current = content instanceof Readable ? content : Readable.from(content, { objectMode: false });
      if (output.destroyed) current.destroy();
      else zip.addReadStream(current, name, { compress: !/\.(?:jpg|webp|mp4|m4a)$/.test(name) });
      await finished(current);
    }
    zip.end();
  }
  write().catch((error: Error) => output.destroy(error));
  return output;
}
