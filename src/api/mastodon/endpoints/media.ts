import { createWriteStream } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { serverMessage } from '../../../i18n/server-message.ts';
import { receiveForm } from '../../../media/receive.ts';
import { toStoreError } from '../../../media/store/file-store.ts';
import type { Context } from '../../../network/model/context.ts';
import type { MediaInput } from '../../../network/instance/media/service/claim.ts';
import type { Caption, Image, Purpose } from '../../../network/model/values/image.ts';
import { uploadImage, keepForRedraft } from '../../../network/instance/media/service/uploads.ts';
import { toAttachment, toPendingAttachment, toRedraftAttachment } from '../entities/attachment.ts';
import { numericIdToHex, hexToNumericId } from '../../../network/model/values/numeric-ids.ts';
import { route, type Call, type Route } from '../route.ts';
import { Params } from '../transport/params.ts';
import { orNotFound, invalid, MastodonError } from '../transport/errors.ts';
import { withValidationErrors, completeWrite } from '../complete-write.ts';
import { parseIds } from './accounts.ts';
import { mediaErrors } from '../../../network/instance/media/errors.ts';
import type { Upload } from '../../../network/instance/media/uploads.ts';
import {
  cancelUpload,
  changeCaption,
  findUploadState,
  isPending,
  startUpload,
  waitForUpload,
  type UploadState,
} from '../../../network/instance/media/service/upload-states.ts';
import { parseCaption } from '../../../network/instance/media/caption.ts';
import { describeScheduledImage } from '../../../network/content/scheduled-posts/service/manage.ts';

export const mediaRoutes: readonly Route[] = [
  { ...route('POST media', 'write:media', (call) => upload(call, { waits: true })), readsBody: true },
  { ...route('POST /api/v2/media', 'write:media', (call) => upload(call, { waits: false })), readsBody: true },
  route('GET media/:id', 'write:media', async (call) => respond(call, await requireUpload(call), 206)),
  {
    ...route('PUT media/:id', 'write:media', updateCaption),
    onFile: () => Promise.reject(invalid('A thumbnail cannot be changed later. Upload the file again, together with its thumbnail.')),
  },
  route('DELETE media/:id', 'write:media', async (call) => {
    await withValidationErrors(async () => cancelUpload(call.context, await requireUpload(call)));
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
export function resolveMedia(call: Call, countMax: number, attached: readonly Image[] = []): Promise<MediaInput[]> {
  const captions = call.params.records('media_attributes');
  return Promise.all(
    parseIds(call, countMax, 'media_ids').map(async (numericId) => {
      const picture = attached.find(({ id }) => hexToNumericId(id) === numericId);
      const found = picture ? { picture } : await findUploadByNumericId(numericId, call.context);
      if (found === undefined) throw invalid(mediaErrors['media-not-found'].message);
      if (isPending(found)) throw invalid((found.error ?? serverMessage('error.clipNotReady')).message);
      const caption = captions.find((each) => each.text('id') === numericId);
      return { id: found.picture.id, ...(caption && parseCaptionParams(caption, found.picture)) };
    }),
  );
}

async function upload(call: Call, { waits }: { readonly waits: boolean }): Promise<object> {
  const { context, params, request, reply } = call;
  const isWaiting = () => !reply.raw.destroyed;
  const started = await startUpload(context, {
    isWaiting,
    async send(path, admitClip) {
      const fields = new Params([...(await receiveForm(request.raw, path, admitClip))]);
      return {
        purpose: 'post',
        ...(await withValidationErrors(() => parseCaption(parseCaptionParams(fields, parseCaptionParams(params, {}))))),
      };
    },
  });
  return respond(call, waits ? await waitForUpload(context, started, isWaiting) : started, 202);
}

async function updateCaption(call: Call): Promise<object> {
  const before = await requireUpload(call);
  const scheduled = !isPending(before) && before.isShown && (await updateScheduledCaption(call, before.picture));
  if (scheduled) return serializeUpload({ ...before, picture: scheduled }, call.context);
  const caption = parseCaptionParams(call.params, isPending(before) ? before.caption : before.picture);
  return respond(call, await withValidationErrors(() => changeCaption(call.context, before, caption)), 200);
}

/** Returns undefined unless a scheduled post has the image. */
async function updateScheduledCaption({ context, params }: Call, { id }: Image): Promise<Image | undefined> {
  const result = await withValidationErrors(() => describeScheduledImage(context, { id, ...parseCaptionParams(params, {}) }));
  const written = result && (await completeWrite(context, Promise.resolve(result)));
  return written?.submitted.details.media?.find((image) => image.id === id);
}

function respond({ context, reply }: Call, state: UploadState, statusIfPending: number): object {
  if (!isPending(state)) return serializeUpload(state, context);
  // Apps would keep polling after a 503.
  if (state.error) throw new MastodonError(422, state.error.message);
  reply.code(statusIfPending);
  return toPendingAttachment(state);
}

/** The attachments of a deleted status, ready to be posted again. */
export async function attachmentsForRedraft(images: readonly Image[], context: Context): Promise<object[]> {
  await keepForRedraft(context, images);
  return images.map((image) => toRedraftAttachment(image, context));
}

function serializeUpload({ picture: image, isShown, wasShown }: Upload, context: Context): object {
  return wasShown && !isShown ? toRedraftAttachment(image, context) : toAttachment({ ...image, signed: true }, context);
}

function parseCaptionParams(params: Params, before: Caption): Caption {
  const [x, y = NaN] = params.text('focus')?.split(',').map(Number) ?? [];
  return { description: params.raw('description') ?? before.description, focus: x === undefined ? before.focus : { x, y } };
}

const requireUpload = async ({ params, context }: Call) => orNotFound(await findUploadByNumericId(params.required('id'), context));

async function findUploadByNumericId(numericId: string, context: Context): Promise<UploadState | undefined> {
  const idPrefix = numericIdToHex(numericId);
  return idPrefix === undefined ? undefined : findUploadState(context, idPrefix);
}
