import { createWriteStream } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { viewerOf } from '../../../gateway/context.ts';
import { limits } from '../../../config/limits.ts';
import { MediaRefused } from '../../../media/picture.ts';
import { diskFailure } from '../../../media/store/in-files.ts';
import type { Context } from '../../../network/model/context.ts';
import { parseCaption } from '../../../network/instance/media/caption.ts';
import type { MediaInput } from '../../../network/instance/media/service/claim.ts';
import { isPictureId } from '../../../network/model/picture.ts';
import type { Picture, Purpose } from '../../../network/model/picture.ts';
import { wasUsed } from '../../../network/instance/media/uploads.ts';
import { takeUpload } from '../../../network/instance/media/service/uploads.ts';
import { live } from '../../../network/model/live-schema.ts';
import { userErrorMessages } from '../../../network/errors.ts';
import { attachmentOf, redraftAttachmentOf } from '../entities/attachment.ts';
import { hexOfNumber, numberOfHex } from '../ids.ts';
import { route } from '../route.ts';
import type { Call, Route } from '../route.ts';
import type { Params } from '../transport/params.ts';
import { found, invalid } from '../transport/refusal.ts';
import { validating } from '../write.ts';
import { idsIn } from './accounts.ts';

export const mediaRoutes = [
  ...['v1', 'v2'].map((version) => ({
    ...route(`POST /api/${version}/media`, 'write:media', upload),
    takeFile: takePictures({ file: 'post' }),
  })),
  route('GET media/:id', 'write:media', async (call) => showUpload(await uploadIn(call), call.context)),
  route('PUT media/:id', 'write:media', async (call) => describe(await uploadIn(call), call)),
  route('DELETE media/:id', 'write:media', async (call) => {
    const text = `update starling.uploads set state = 'going' where id = $1 and state = 'new' returning id`;
    const gone = await call.context.services.database.query({ text, values: [(await uploadIn(call)).picture.id] });
    if (gone.length === 0) throw invalid('This picture was posted. It goes with its post.');
    return {};
  }),
];

/** `purposes`: by the names of the parts. Such a parameter then holds the id of the picture. */
export function takePictures(purposes: Readonly<Record<string, Purpose>>): NonNullable<Route['takeFile']> {
  return async (name, file, context) => {
    if (!Object.hasOwn(purposes, name)) throw invalid(`Send a picture as "${Object.keys(purposes).join('" or "')}".`);
    const { id } = await takeUpload(context, {
      async send(path) {
        await pipeline(file, createWriteStream(path, { mode: 0o600 })).catch((cause: Error) => Promise.reject(diskFailure(cause)));
        return { purpose: purposes[name]! };
      },
    });
    return id;
  };
}

/** The pictures that `media_ids` names. `had`: those of the post that is edited. @throws {Refusal} */
export function mediaIn(call: Call, had: readonly Picture[] = []): Promise<MediaInput[]> {
  const captions = call.params.records('media_attributes');
  return Promise.all(
    idsIn(call, limits.mediaPerPostMax, 'media_ids').map(async (number) => {
      const picture = had.find(({ id }) => numberOfHex(id) === number) ?? (await uploadAt(number, call.context))?.picture;
      if (picture === undefined) throw invalid(userErrorMessages['media-not-found']);
      const caption = captions.find((each) => each.text('id') === number);
      return { id: picture.id, ...(caption && captionIn(caption, picture)) };
    }),
  );
}

async function upload(call: Call) {
  const id = call.params.text('file') ?? '';
  if (!isPictureId(id)) throw new MediaRefused('media-file-missing');
  return describe(found(await uploadAt(numberOfHex(id), call.context)), call);
}

interface Upload {
  readonly picture: Picture;
  readonly isShown: boolean;
  readonly wasShown: boolean;
}

async function describe({ picture, isShown, wasShown }: Upload, { params, context }: Call) {
  if (isShown) throw invalid('This picture was posted. Edit the post to describe it anew.');
  const { description, focus } = await validating(() => parseCaption(captionIn(params, picture)));
  const described = { ...picture, description, focus };
  await saveCaption(described, context);
  return showUpload({ picture: described, isShown, wasShown }, context);
}

/** Makes the pictures of a deleted status ready to be posted again, with the description and focus that they had last. */
export async function keepForRedraft(pictures: readonly Picture[], context: Context): Promise<object[]> {
  await Promise.all(pictures.map((picture) => saveCaption(picture, context)));
  return pictures.map((picture) => redraftAttachmentOf(picture, context));
}

async function saveCaption(picture: Picture, context: Context): Promise<void> {
  const text = 'update starling.uploads set picture = $2 where id = $1';
  await context.services.database.query({ name: 'describe-upload', text, values: [picture.id, JSON.stringify(picture)] });
}

function showUpload({ picture, isShown, wasShown }: Upload, context: Context): object {
  return wasShown && !isShown ? redraftAttachmentOf(picture, context) : attachmentOf({ ...picture, signed: true }, context);
}

function captionIn(params: Params, before: Picture) {
  const [x, y = NaN] = params.text('focus')?.split(',').map(Number) ?? [];
  return { description: params.raw('description') ?? before.description, focus: x === undefined ? before.focus : { x, y } };
}

const uploadIn = async ({ params, context }: Call) => found(await uploadAt(params.required('id'), context));

async function uploadAt(number: string, context: Context): Promise<Upload | undefined> {
  const [row] = await context.services.database.query<Upload>({
    name: 'upload-at',
    text: `select picture::json, exists (select from ${live}.picture_uses uses where uses.id = uploads.id and ended is null) as "isShown",
        ${wasUsed} as "wasShown"
      from starling.uploads where id between $1 and $1 || 'g' and owner = $2 and state <> 'going' and picture is not null`,
    values: [hexOfNumber(number) ?? null, viewerOf(context)],
  });
  return row;
}
