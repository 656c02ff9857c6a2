import type { IncomingMessage } from 'node:http';
import type { Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import { Busboy } from '@fastify/busboy';
import { normalizeNewlines } from '../text/newlines.ts';
import { limits } from '../config/limits.ts';
import { clipFileTooLarge } from './clips/errors.ts';
import { MediaError, type MediaErrorCode } from './image.ts';
import { saveUpload, type AdmitClip } from './save-upload.ts';

/** An image, a thumbnail and the fields. */
const imageFormBytesMax = 2 * limits.mediaBytesMax + limits.bodyBytesMax;
const clipFormBytesMax = limits.clipBytesMax + limits.mediaBytesMax + limits.bodyBytesMax;

export const thumbnailPathOf = (path: string): string => `${path}-thumbnail`;

/**
 * Reads a multipart form, writes its `file` part to `path` and any `thumbnail` part next to it, and returns the other fields. The declared
 * file names and content types are ignored.
 * @throws {MediaError}
 * @throws {MediaStoreUnavailable}
 */
export async function receiveForm(request: IncomingMessage, path: string, admitClip?: AdmitClip): Promise<ReadonlyMap<string, string>> {
  if (Number(request.headers['content-length']) > clipFormBytesMax) throw clipFileTooLarge();
  const form = createFormParser(request.headers['content-type'] ?? '');
  const fields = new Map<string, string>();
  const files = new Map<string, { readonly part: Readable; readonly saved: Promise<void> }>();
  const allSaved = () => Promise.all([...files.values()].map(({ saved }) => saved));
  let bytesMax = imageFormBytesMax;
  const admit = admitClip && (() => admitClip().then(() => void (bytesMax = clipFormBytesMax)));
  try {
    await new Promise((resolve, reject) => {
      const rejectWith = (code: MediaErrorCode) => () => reject(new MediaError(code));
      const [invalid, tooMany] = [rejectWith('media-form-invalid'), rejectWith('media-too-many-files')];
      form.on('field', (name, value, _, isTruncated) =>
        isTruncated ? rejectWith('media-field-invalid')() : fields.set(name, normalizeNewlines(value)),
      );
      form.on('file', (name, part, fileName) => {
        part.on('error', invalid);
        if (files.has(name)) return tooMany();
        // Browsers send an empty file name if no file was chosen.
        if (name !== 'file' && (name !== 'thumbnail' || fileName === '')) return void part.resume();
        // Destroying the part would replace the reason for a rejection with `invalid`.
        const content = part.iterator({ destroyOnReturn: false });
        const saving = name === 'file' ? saveUpload(content, path, admit) : saveUpload(content, thumbnailPathOf(path));
        files.set(name, { part, saved: saving.catch(reject) });
      });
      form.on('filesLimit', tooMany).on('partsLimit', invalid).on('error', invalid);
      form.on('finish', () => (files.has('file') ? void allSaved().then(resolve) : rejectWith('media-file-missing')()));
      let bytes = 0;
      request.on('data', (chunk: Buffer) => (bytes += chunk.length) > bytesMax && rejectWith('media-file-too-large')());
      // This also fires if the client has already disconnected.
      finished(request).catch(invalid);
      request.pipe(form);
    });
    return fields;
  } finally {
    // Drain the request, because browsers do not read the response until they have finished sending.
    request.unpipe(form).resume();
    for (const { part } of files.values()) part.destroy();
    await allSaved();
  }
}

function createFormParser(type: string) {
  try {
    const bounds = { files: 2, parts: 16, fieldSize: 2 * limits.mediaDescriptionBytesMax };
    if (/^multipart\/form-data/i.test(type)) return new Busboy({ headers: { 'content-type': type }, limits: bounds });
  } catch {
    // The content type has no boundary.
  }
  throw new MediaError('media-form-invalid');
}
