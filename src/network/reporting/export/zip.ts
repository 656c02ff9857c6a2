import { Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import { ZipFile } from 'yazl';
import type { ExportedFile } from '../../model/export/exporter.ts';

/** Files are made only as fast as the result is read. A failure destroys it, so that no half passes for a whole. */
export function zipOf(files: AsyncIterable<ExportedFile>): Readable {
  const zip = new ZipFile();
  const output = zip.outputStream as Readable;
  let current: Readable | undefined;
  // yazl passes on neither the errors of its inputs nor that its reader has left.
  output.once('close', () => current?.destroy());
  zip.on('error', (error: Error) => output.destroy(error));

  async function write(): Promise<void> {
    for await (const { name, content } of files) {
      current = content instanceof Readable ? content : Readable.from(content, { objectMode: false });
      if (output.destroyed) current.destroy();
      else zip.addReadStream(current, name, { compress: !/\.(?:jpg|webp)$/.test(name) });
      await finished(current);
    }
    zip.end();
  }
  write().catch((error: Error) => output.destroy(error));
  return output;
}
