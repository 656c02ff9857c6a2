import type { IncomingMessage } from 'node:http';
import type { Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import { Busboy } from '@fastify/busboy';
import { readText } from '../../../gateway/http/bodies.ts';
import { parseForm, tooManyFields } from '../../../gateway/http/forms.ts';
import { limits } from '../../../config/limits.ts';
import { MediaRefused } from '../../../media/image.ts';
import { parseJsonFields } from './json-fields.ts';
import type { Field, NullableField } from './params.ts';
import { Refusal } from './refusal.ts';

type TakeFile = (name: string, file: Readable) => Promise<string>;

/** An avatar and a header. */
const filesMax = 2;

const broken = () => new Refusal(400, 'The body is no complete multipart form.');

/** JSON, multipart, and all else as a urlencoded form. @throws {Refusal} */
export async function readBody(request: IncomingMessage, takeFile?: TakeFile): Promise<NullableField[]> {
  const { 'content-type': type = '', 'content-length': length = '0', 'transfer-encoding': chunked } = request.headers;
  if (length === '0' && chunked === undefined) return [];
  // The client has left while its token was looked up, and no event would tell of that any more.
  if (request.destroyed) throw new Refusal(400, 'The body broke off.');
  if (/^multipart\/form-data/i.test(type)) return readMultipart(request, type, takeFile);
  const text = await readText(request);
  const isJson = text.startsWith('{') || (text !== '' && /^application\/json/i.test(type));
  const fields = isJson ? parseJsonFields(text) : parseForm(text);
  if (fields === undefined) throw isJson ? new Refusal(400, 'The body is not a JSON object.') : new Refusal(413, tooManyFields);
  return fields;
}

async function readMultipart(request: IncomingMessage, type: string, takeFile: TakeFile | undefined): Promise<Field[]> {
  const form = parserOf(type);
  const fields: Field[] = [];
  const files: Readable[] = [];
  const taking: Promise<unknown>[] = [];
  let bytesLeft = limits.bodyBytesMax + (takeFile ? filesMax * limits.mediaBytesMax : 0);
  try {
    await new Promise((resolve, reject) => {
      const tooLarge = () => reject(new Refusal(413, 'The form is too large, or has too many parts.'));
      const brokeOff = () => reject(broken());
      form.on('field', (name: string | undefined, value, _, isCut) => (isCut ? tooLarge() : fields.push([name ?? '', value])));
      form.on('file', (name, file, fileName) => {
        files.push(file.on('error', brokeOff).on('limit', () => reject(new MediaRefused('media-file-too-large'))));
        // So browsers send a field in which no file was chosen.
        if (fileName === '') file.resume();
        else if (takeFile === undefined) reject(new Refusal(422, 'No file is taken here. Upload pictures to /api/v2/media.'));
        else taking.push(takeFile(name, file).then((value) => fields.push([name, value]), reject));
      });
      form.on('filesLimit', tooLarge).on('partsLimit', tooLarge).on('error', brokeOff);
      form.on('finish', () => void Promise.all(taking).then(resolve));
      request.on('data', (chunk: Buffer) => (bytesLeft -= chunk.length) < 0 && tooLarge());
      finished(request).catch(brokeOff);
      request.pipe(form);
    });
    return fields;
  } finally {
    // Browsers read no answer before they have sent all.
    request.unpipe(form).resume();
    // With an error: otherwise who begins to read one later waits for ever.
    for (const file of files) file.destroy(broken());
  }
}

function parserOf(type: string) {
  try {
    const bounds = { files: filesMax, parts: 64, fileSize: limits.mediaBytesMax, fieldSize: 2 * limits.mediaDescriptionBytesMax };
    return new Busboy({ headers: { 'content-type': type }, limits: bounds });
  } catch {
    throw broken();
  }
}
