import { createWriteStream } from 'node:fs';
import type { WriteStream } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { finished } from 'node:stream/promises';
import { Busboy } from '@fastify/busboy';
import { normalizeNewlines } from '../text/newlines.ts';
import { limits } from '../config/limits.ts';
import { MediaRefused } from './picture.ts';
import type { RefusalCode } from './picture.ts';
import { diskFailure } from './store/in-files.ts';

const formBytesMax = limits.mediaBytesMax + limits.bodyBytesMax;

/**
 * Reads a multipart form: its part `file` goes to `path`, and the fields are returned. Names and declared types of files mean nothing.
 * @throws {MediaRefused} @throws {MediaStoreUnavailable}
 */
export async function receiveForm(request: IncomingMessage, path: string): Promise<ReadonlyMap<string, string>> {
  if (Number(request.headers['content-length']) > formBytesMax) throw new MediaRefused('media-file-too-large');
  const form = parserOf(request.headers['content-type'] ?? '');
  const fields = new Map<string, string>();
  let file: WriteStream | undefined;
  try {
    await new Promise<void>((resolve, reject) => {
      const refuse = (code: RefusalCode) => () => reject(new MediaRefused(code));
      const [broken, tooLarge] = [refuse('media-form-invalid'), refuse('media-file-too-large')];
      form.on('field', (name, value, _, isCut) => (isCut ? refuse('media-field-invalid')() : fields.set(name, normalizeNewlines(value))));
      form.on('file', (name, part) => {
        part.on('error', broken).on('limit', tooLarge);
        if (name !== 'file') return void part.resume();
        file = part.pipe(createWriteStream(path, { mode: 0o600 })).on('error', (cause) => reject(diskFailure(cause)));
      });
      form.on('filesLimit', refuse('media-too-many-files')).on('partsLimit', broken).on('error', broken);
      form.on('finish', () => (file ? void finished(file).then(resolve, broken) : refuse('media-file-missing')()));
      let bytes = 0;
      request.on('data', (chunk: Buffer) => (bytes += chunk.length) > formBytesMax && tooLarge());
      // Also where the client has left already.
      finished(request).catch(broken);
      request.pipe(form);
    });
    return fields;
  } finally {
    // Browsers read no answer before they have sent all.
    request.unpipe(form).resume();
    if (file) await finished(file.destroy()).catch(() => undefined);
  }
}

function parserOf(type: string) {
  try {
    const bounds = { files: 1, parts: 16, fileSize: limits.mediaBytesMax, fieldSize: 2 * limits.mediaDescriptionBytesMax };
    if (/^multipart\/form-data/i.test(type)) return new Busboy({ headers: { 'content-type': type }, limits: bounds });
  } catch {
    // It names no boundary.
  }
  throw new MediaRefused('media-form-invalid');
}
