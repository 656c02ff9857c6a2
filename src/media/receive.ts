import { createWriteStream } from 'node:fs';
import type { WriteStream } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { finished } from 'node:stream/promises';
import { Busboy } from '@fastify/busboy';
import { normalizeNewlines } from '../text/newlines.ts';
import { limits } from '../config/limits.ts';
import { MediaError } from './image.ts';
import type { MediaErrorCode } from './image.ts';
import { toStoreError } from './store/file-store.ts';

const formBytesMax = limits.mediaBytesMax + limits.bodyBytesMax;

/**
 * Reads a multipart form, writes its `file` part to `path`, and returns the other fields. The declared file name and content type are
 * ignored.
 * @throws {MediaError}
 * @throws {MediaStoreUnavailable}
 */
export async function receiveForm(request: IncomingMessage, path: string): Promise<ReadonlyMap<string, string>> {
  if (Number(request.headers['content-length']) > formBytesMax) throw new MediaError('media-file-too-large');
  const form = createFormParser(request.headers['content-type'] ?? '');
  const fields = new Map<string, string>();
  let file: WriteStream | undefined;
  try {
    await new Promise<void>((resolve, reject) => {
      const rejectWith = (code: MediaErrorCode) => () => reject(new MediaError(code));
      const [invalid, tooLarge] = [rejectWith('media-form-invalid'), rejectWith('media-file-too-large')];
      form.on('field', (name, value, _, isTruncated) =>
        isTruncated ? rejectWith('media-field-invalid')() : fields.set(name, normalizeNewlines(value)),
      );
      form.on('file', (name, part) => {
        part.on('error', invalid).on('limit', tooLarge);
        if (name !== 'file') return void part.resume();
        file = part.pipe(createWriteStream(path, { mode: 0o600 })).on('error', (cause) => reject(toStoreError(cause)));
      });
      form.on('filesLimit', rejectWith('media-too-many-files')).on('partsLimit', invalid).on('error', invalid);
      form.on('finish', () => (file ? void finished(file).then(resolve, invalid) : rejectWith('media-file-missing')()));
      let bytes = 0;
      request.on('data', (chunk: Buffer) => (bytes += chunk.length) > formBytesMax && tooLarge());
      // This also fires if the client has already disconnected.
      finished(request).catch(invalid);
      request.pipe(form);
    });
    return fields;
  } finally {
    // Drain the request, because browsers do not read the response until they have finished sending.
    request.unpipe(form).resume();
    if (file) await finished(file.destroy()).catch(() => undefined);
  }
}

function createFormParser(type: string) {
  try {
    const bounds = { files: 1, parts: 16, fileSize: limits.mediaBytesMax, fieldSize: 2 * limits.mediaDescriptionBytesMax };
    if (/^multipart\/form-data/i.test(type)) return new Busboy({ headers: { 'content-type': type }, limits: bounds });
  } catch {
    // The content type has no boundary.
  }
  throw new MediaError('media-form-invalid');
}
