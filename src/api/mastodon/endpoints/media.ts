import { createWriteStream } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { limits } from '../../../config/limits.ts';
import { MediaError } from '../../../media/image.ts';
import { toStoreError } from '../../../media/store/file-store.ts';
import type { Context } from '../../../network/model/context.ts';
import type { MediaInput } from '../../../network/instance/media/service/claim.ts';
import { isImageId } from '../../../network/model/image.ts';
import type { Image, Purpose } from '../../../network/model/image.ts';
import { uploadImage, deleteUpload, describeUpload, getUpload, keepForRedraft } from '../../../network/instance/media/service/uploads.ts';
import { toAttachment, toRedraftAttachment } from '../entities/attachment.ts';
import { numericIdToHex, hexToNumericId } from '../../../network/model/numeric-ids.ts';
import { route } from '../route.ts';
import type { Call, Route } from '../route.ts';
import type { Params } from '../transport/params.ts';
import { orNotFound, invalid } from '../transport/errors.ts';
import { completeWrite } from '../complete-write.ts';
import { parseIds } from './accounts.ts';
import { mediaErrors } from '../../../network/instance/media/errors.ts';
import type { Upload } from '../../../network/instance/media/uploads.ts';

export const mediaRoutes = [
  ...['v1', 'v2'].map((version) => ({
    ...route(`POST /api/${version}/media`, 'write:media', upload),
    onFile: imageUploadHandler({ file: 'post' }),
  })),
  route('GET media/:id', 'write:media', async (call) => serializeUpload(await requireUpload(call), call.context)),
  route('PUT media/:id', 'write:media', async (call) => updateCaption(await requireUpload(call), call)),
  route('DELETE media/:id', 'write:media', async (call) => {
    await completeWrite(call.context, deleteUpload(call.context, await requireUpload(call)));
    return {};
  }),
];

/** Creates a handler that uploads file parts. `purposes` is keyed by part name. Each part's parameter is then set to the image id. */
export function imageUploadHandler(purposes: Readonly<Record<string, Purpose>>): NonNullable<Route['onFile']> {
  return async (name, file, context) => {
    if (!Object.hasOwn(purposes, name)) throw invalid(`Send the image in the "${Object.keys(purposes).join('" or "')}" field.`);
    const { id } = await uploadImage(context, {
      async send(path) {
        await pipeline(file, createWriteStream(path, { mode: 0o600 })).catch((cause: Error) => Promise.reject(toStoreError(cause)));
        return { purpose: purposes[name]! };
      },
    });
    return id;
  };
}

/**
 * Resolves `media_ids` to images. `attached` lists the current images of the post being edited.
 * @throws {MastodonError}
 */
export function resolveMedia(call: Call, attached: readonly Image[] = []): Promise<MediaInput[]> {
  const captions = call.params.records('media_attributes');
  return Promise.all(
    parseIds(call, limits.mediaPerPostMax, 'media_ids').map(async (numericId) => {
      const image =
        attached.find(({ id }) => hexToNumericId(id) === numericId) ?? (await findUploadByNumericId(numericId, call.context))?.picture;
      if (image === undefined) throw invalid(mediaErrors['media-not-found'].message);
      const caption = captions.find((each) => each.text('id') === numericId);
      return { id: image.id, ...(caption && parseCaptionParams(caption, image)) };
    }),
  );
}

async function upload(call: Call) {
  const id = call.params.text('file') ?? '';
  if (!isImageId(id)) throw new MediaError('media-file-missing');
  return updateCaption(orNotFound(await findUploadByNumericId(hexToNumericId(id), call.context)), call);
}

async function updateCaption(before: Upload, { params, context }: Call) {
  return serializeUpload(
    await completeWrite(context, describeUpload(context, before, parseCaptionParams(params, before.picture))),
    context,
  );
}

/** The attachments of a deleted status, ready to be posted again. */
export async function attachmentsForRedraft(images: readonly Image[], context: Context): Promise<object[]> {
  await keepForRedraft(context, images);
  return images.map((image) => toRedraftAttachment(image, context));
}

function serializeUpload({ picture: image, isShown, wasShown }: Upload, context: Context): object {
  return wasShown && !isShown ? toRedraftAttachment(image, context) : toAttachment({ ...image, signed: true }, context);
}

function parseCaptionParams(params: Params, before: Image) {
  const [x, y = NaN] = params.text('focus')?.split(',').map(Number) ?? [];
  return { description: params.raw('description') ?? before.description, focus: x === undefined ? before.focus : { x, y } };
}

const requireUpload = async ({ params, context }: Call) => orNotFound(await findUploadByNumericId(params.required('id'), context));

async function findUploadByNumericId(numericId: string, context: Context): Promise<Upload | undefined> {
  const idPrefix = numericIdToHex(numericId);
  return idPrefix === undefined ? undefined : getUpload(context, idPrefix);
}
