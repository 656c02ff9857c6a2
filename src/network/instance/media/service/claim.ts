import { limits } from '../../../../config/limits.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { badUserInput } from '../../../../gateway/errors.ts';
import { serverMessage } from '../../../../i18n/server-message.ts';
import { MediaError } from '../../../../media/image.ts';
import type { Context } from '../../../model/context.ts';
import { isImageId, type Image, type Purpose } from '../../../model/values/image.ts';
import { fail, type Result } from '../../../model/result.ts';
import { mediaLimitOf } from '../../media-per-post/service.ts';
import { parseCaption, type CaptionInput } from '../caption.ts';

// A use case claims an upload before it sends a command that refers to it, so that the sweeper does not delete the files in the meantime.

/** An omitted field keeps the value that it was uploaded with, and null removes it. */
export interface MediaInput extends CaptionInput {
  readonly id: string;
}

/**
 * Claims the `media` of a post or direct message. Images that are already `attached` need no upload.
 * @throws BAD_USER_INPUT
 */
export async function claimAttachments(
  context: Context,
  inputs: readonly MediaInput[],
  attached: readonly Image[] = [],
  max = mediaLimitOf(context, attached),
): Promise<Result<{ readonly media: readonly Image[] }>> {
  if (inputs.length > max) throw badUserInput(serverMessage('error.tooManyImages', { max }));
  if (new Set(inputs.map(({ id }) => id)).size < inputs.length) throw badUserInput('The same image cannot be attached twice.');
  const media = await Promise.all(
    inputs.map(async (input) => {
      const existing = attached.find(({ id }) => id === input.id);
      return existing ? withCaption(existing, input) : claimImage(context, 'post', input);
    }),
  );
  if (Buffer.byteLength(JSON.stringify(media)) > limits.mediaJsonBytesMax)
    throw badUserInput(`The alt texts can have at most ${limits.mediaJsonBytesMax} bytes together, as JSON. Shorten some of them.`);
  if (media.every((image) => image !== undefined)) return { ok: true, media };
  const index = media.indexOf(undefined);
  const { id } = inputs[index]!;
  const pending = isImageId(id) && (await context.services.images.transcodes.findByPrefix(viewerOf(context), id));
  if (pending) throw badUserInput(pending.error?.reason ?? serverMessage('error.clipNotReady'));
  return fail('media-not-found', 'media', String(index));
}

/**
 * Returns undefined if the viewer has no such upload.
 * @throws BAD_USER_INPUT
 */
export async function claimImage(context: Context, purpose: Purpose, input: MediaInput): Promise<Image | undefined> {
  const found = isImageId(input.id) ? await context.services.images.uploads.claim(viewerOf(context), input.id) : undefined;
  if (found === undefined) return undefined;
  await context.services.images.quota.requireRoomToReuse(viewerOf(context), input.id).catch((error: unknown) => {
    throw error instanceof MediaError ? badUserInput(error.reason) : error;
  });
  if (found.purpose !== purpose)
    throw badUserInput(`This image was uploaded with the purpose "${found.purpose}". Upload it again with the purpose "${purpose}".`);
  return withCaption(found.picture, input);
}

function withCaption({ description: oldDescription, focus: oldFocus, ...image }: Image, input: CaptionInput): Image {
  const { description = oldDescription, focus = oldFocus } = input;
  return { ...image, ...parseCaption({ description, focus }) };
}
