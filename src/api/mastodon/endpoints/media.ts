import { createWriteStream } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { limits } from '../../../config/limits.ts';
import { MediaRefused } from '../../../media/image.ts';
import { diskFailure } from '../../../media/store/file-store.ts';
import type { Context } from '../../../network/model/context.ts';
import type { MediaInput } from '../../../network/instance/media/service/claim.ts';
import { isImageId } from '../../../network/model/image.ts';
import type { Image, Purpose } from '../../../network/model/image.ts';
import { uploadImage, deleteUpload, describeUpload, getUpload, keepForRedraft } from '../../../network/instance/media/service/uploads.ts';
import { attachmentOf, redraftAttachmentOf } from '../entities/attachment.ts';
import { hexOfNumber, numberOfHex } from '../../../network/model/numeric-ids.ts';
import { route } from '../route.ts';
import type { Call, Route } from '../route.ts';
import type { Params } from '../transport/params.ts';
import { found, invalid } from '../transport/refusal.ts';
import { commit } from '../commit.ts';
import { idsIn } from './accounts.ts';
import { mediaErrors } from '../../../network/instance/media/errors.ts';
import type { Upload } from '../../../network/instance/media/uploads.ts';

export const mediaRoutes = [
  ...['v1', 'v2'].map((version) => ({
    ...route(`POST /api/${version}/media`, 'write:media', upload),
    takeFile: takePictures({ file: 'post' }),
  })),
  route('GET media/:id', 'write:media', async (call) => showUpload(await uploadIn(call), call.context)),
  route('PUT media/:id', 'write:media', async (call) => describe(await uploadIn(call), call)),
  route('DELETE media/:id', 'write:media', async (call) => {
    await commit(call.context, deleteUpload(call.context, await uploadIn(call)));
    return {};
  }),
];

/** `purposes`: by the names of the parts. Such a parameter then holds the id of the picture. */
export function takePictures(purposes: Readonly<Record<string, Purpose>>): NonNullable<Route['takeFile']> {
  return async (name, file, context) => {
    if (!Object.hasOwn(purposes, name)) throw invalid(`Send a picture as "${Object.keys(purposes).join('" or "')}".`);
    const { id } = await uploadImage(context, {
      async send(path) {
        await pipeline(file, createWriteStream(path, { mode: 0o600 })).catch((cause: Error) => Promise.reject(diskFailure(cause)));
        return { purpose: purposes[name]! };
      },
    });
    return id;
  };
}

/** The pictures that `media_ids` names. `attached` are those of the post that is being edited. @throws {Refusal} */
export function mediaIn(call: Call, attached: readonly Image[] = []): Promise<MediaInput[]> {
  const captions = call.params.records('media_attributes');
  return Promise.all(
    idsIn(call, limits.mediaPerPostMax, 'media_ids').map(async (number) => {
      const picture = attached.find(({ id }) => numberOfHex(id) === number) ?? (await uploadAt(number, call.context))?.picture;
      if (picture === undefined) throw invalid(mediaErrors['media-not-found'].message);
      const caption = captions.find((each) => each.text('id') === number);
      return { id: picture.id, ...(caption && captionIn(caption, picture)) };
    }),
  );
}

async function upload(call: Call) {
  const id = call.params.text('file') ?? '';
  if (!isImageId(id)) throw new MediaRefused('media-file-missing');
  return describe(found(await uploadAt(numberOfHex(id), call.context)), call);
}

async function describe(before: Upload, { params, context }: Call) {
  return showUpload(await commit(context, describeUpload(context, before, captionIn(params, before.picture))), context);
}

/** The attachments of a deleted status, ready to be posted again. */
export async function attachmentsForRedraft(pictures: readonly Image[], context: Context): Promise<object[]> {
  await keepForRedraft(context, pictures);
  return pictures.map((picture) => redraftAttachmentOf(picture, context));
}

function showUpload({ picture, isShown, wasShown }: Upload, context: Context): object {
  return wasShown && !isShown ? redraftAttachmentOf(picture, context) : attachmentOf({ ...picture, signed: true }, context);
}

function captionIn(params: Params, before: Image) {
  const [x, y = NaN] = params.text('focus')?.split(',').map(Number) ?? [];
  return { description: params.raw('description') ?? before.description, focus: x === undefined ? before.focus : { x, y } };
}

const uploadIn = async ({ params, context }: Call) => found(await uploadAt(params.required('id'), context));

async function uploadAt(number: string, context: Context): Promise<Upload | undefined> {
  const idPrefix = hexOfNumber(number);
  return idPrefix === undefined ? undefined : getUpload(context, idPrefix);
}
