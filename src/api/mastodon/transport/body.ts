import type { IncomingMessage } from 'node:http';
import type { Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import { Busboy } from '@fastify/busboy';
import { readText } from '../../../gateway/http/bodies.ts';
import { parseForm, tooManyFields } from '../../../gateway/http/forms.ts';
import { limits } from '../../../config/limits.ts';
import { MediaError } from '../../../media/image.ts';
import { parseJsonFields } from './json-fields.ts';
import type { Field, NullableField } from './params.ts';
import { MastodonError } from './errors.ts';

type FileHandler = (name: string, file: Readable) => Promise<string>;

/** An avatar and a header. */
const filesMax = 2;

const malformedForm = () => new MastodonError(400, 'The multipart body is malformed or incomplete.');

/**
 * Parses JSON and multipart bodies. Anything else is treated as a URL-encoded form.
 * @throws {MastodonError}
 */
export async function readBody(request: IncomingMessage, onFile?: FileHandler): Promise<NullableField[]> {
  const { 'content-type': type = '', 'content-length': length = '0', 'transfer-encoding': chunked } = request.headers;
  if (length === '0' && chunked === undefined) return [];
  // If the client disconnected during authentication, the stream will emit no more events.
  if (request.destroyed) throw new MastodonError(400, 'The request body is incomplete.');
  if (/^multipart\/form-data/i.test(type)) return readMultipart(request, type, onFile);
  const text = await readText(request);
  const isJson = text.startsWith('{') || (text !== '' && /^application\/json/i.test(type));
  const fields = isJson ? parseJsonFields(text) : parseForm(text);
  if (fields === undefined) throw isJson ? new MastodonError(400, 'The body is not a JSON object.') : new MastodonError(413, tooManyFields);
  return fields;
}

async function readMultipart(request: IncomingMessage, type: string, onFile: FileHandler | undefined): Promise<Field[]> {
  const form = createMultipartParser(type);
  const fields: Field[] = [];
  const files: Readable[] = [];
  const uploads: Promise<unknown>[] = [];
  let bytesLeft = limits.bodyBytesMax + (onFile ? filesMax * limits.mediaBytesMax : 0);
  try {
    await new Promise((resolve, reject) => {
      const tooLarge = () => reject(new MastodonError(413, 'The form is too large, or has too many parts.'));
      const onError = () => reject(malformedForm());
      form.on('field', (name: string | undefined, value, _, isTruncated) => (isTruncated ? tooLarge() : fields.push([name ?? '', value])));
      form.on('file', (name, file, fileName) => {
        files.push(file.on('error', onError).on('limit', () => reject(new MediaError('media-file-too-large'))));
        // Browsers send an empty file name if no file was chosen.
        if (fileName === '') file.resume();
        else if (onFile === undefined)
          reject(new MastodonError(422, 'This endpoint does not accept files. Upload images to /api/v2/media.'));
        else uploads.push(onFile(name, file).then((value) => fields.push([name, value]), reject));
      });
      form.on('filesLimit', tooLarge).on('partsLimit', tooLarge).on('error', onError);
      form.on('finish', () => void Promise.all(uploads).then(resolve));
      request.on('data', (chunk: Buffer) => (bytesLeft -= chunk.length) < 0 && tooLarge());
      finished(request).catch(onError);
      request.pipe(form);
    });
    return fields;
  } finally {
    // Drain the request, because browsers do not read the response until they have finished sending.
    request.unpipe(form).resume();
    // Destroy with an error, or a handler that starts reading later would hang.
    for (const file of files) file.destroy(malformedForm());
  }
}

function createMultipartParser(type: string) {
  try {
    // An edit has four parts for each of up to 20 images.
    const bounds = { files: filesMax, parts: 128, fileSize: limits.mediaBytesMax, fieldSize: 2 * limits.mediaDescriptionBytesMax };
    return new Busboy({ headers: { 'content-type': type }, limits: bounds });
  } catch {
    throw malformedForm();
  }
}
