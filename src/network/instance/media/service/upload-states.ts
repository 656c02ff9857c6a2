import { limits } from '../../../../config/limits.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { MediaError } from '../../../../media/image.ts';
import { serverMessage } from '../../../../i18n/server-message.ts';
import type { Context } from '../../../model/context.ts';
import { parseCaption, type CaptionInput } from '../caption.ts';
import type { PendingClip } from '../clips/transcodes.ts';
import type { UploadSource } from '../intake.ts';
import type { Upload } from '../uploads.ts';
import { deleteUpload, describeUpload, getUpload } from './uploads.ts';

const pollMs = 250;

export type UploadState = Upload | PendingClip;

export const isPending = (state: object): state is PendingClip => 'progress' in state;

/**
 * Receives an image, a video or an audio file from the viewer. An image is ready at once.
 * @throws RATE_LIMITED
 * @throws {MediaError}
 * @throws {MediaStoreUnavailable}
 */
export async function startUpload(context: Context, source: UploadSource): Promise<UploadState> {
  const { images, limitUpload, metrics } = context.services;
  const started = await limitUpload(context, () => images.startUpload(viewerOf(context), source));
  metrics.mediaUploads.inc({ outcome: 'taken' });
  return isPending(started) ? started : { picture: started, isShown: false, wasShown: false };
}

/** Finds one of the viewer's uploads by its id or the start of its id, whether it is ready, pending or has failed. */
export async function findUploadState(context: Context, idPrefix: string): Promise<UploadState | undefined> {
  // In the opposite order, a clip that finishes between the two statements would be missed.
  return (await context.services.images.transcodes.findByPrefix(viewerOf(context), idPrefix)) ?? getUpload(context, idPrefix);
}

/** @throws {MediaError} */
export async function requireUploadState(context: Context, id: string): Promise<UploadState> {
  const state = await findUploadState(context, id);
  if (state === undefined) throw new MediaError('media-not-found', serverMessage('error.uploadNotFound'));
  return state;
}

/** Waits for a clip as long as a request can stay open. The result may still be pending. */
export async function waitForUpload(context: Context, started: UploadState, isWaiting: () => boolean): Promise<UploadState> {
  const { clock } = context.services;
  const deadline = clock.monotonicMs() + limits.clipResponseMs;
  let state = started;
  while (isPending(state) && !state.error && isWaiting() && clock.monotonicMs() < deadline) {
    await clock.sleep(pollMs);
    state = await requireUploadState(context, state.id);
  }
  return state;
}

/**
 * Replaces the alt text and focal point of an upload that is not in use.
 * @throws BAD_USER_INPUT
 */
export async function changeCaption(context: Context, state: UploadState, input: CaptionInput): Promise<UploadState> {
  if (!isPending(state)) return describeUpload(context, state, input);
  const caption = parseCaption(input);
  if (await context.services.images.transcodes.saveCaption(state.id, caption)) return { ...state, caption };
  return changeCaption(context, await requireUploadState(context, state.id), input);
}

/**
 * Deletes an upload, and stops its transcoding.
 * @throws BAD_USER_INPUT if it has been posted.
 */
export async function cancelUpload(context: Context, state: UploadState): Promise<void> {
  if (!isPending(state)) return deleteUpload(context, state);
  if (!(await context.services.images.transcodes.cancel(state.id)))
    await cancelUpload(context, await requireUploadState(context, state.id));
}
