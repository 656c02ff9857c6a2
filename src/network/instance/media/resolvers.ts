import type { Context } from '../../model/context.ts';
import { badUserInput } from '../../../gateway/errors.ts';
import { viewerOf } from '../../../gateway/context.ts';
import { checkStorable } from '../../model/storable.ts';
import { limits } from '../../../config/limits.ts';
import { hasMoreGraphemes, isVisible } from '../../../text/visible-text.ts';
import { isFocus, isPictureId } from '../../model/picture.ts';
import type { Caption, Picture, Purpose } from '../../model/picture.ts';

/** What is absent stays as it was uploaded, and null takes it away. */
export interface MediaInput {
  readonly id: string;
  readonly description?: string | null | undefined;
  readonly focus?: Caption['focus'] | null;
}

export const media = {
  Media: {
    url: linkTo('original'),
    previewUrl: linkTo('small'),
  },
};

/** `signed`: not everybody may see it. */
function linkTo(variant: 'original' | 'small') {
  return ({ id, signed }: Picture & { readonly signed?: true }, _: unknown, { services: { pictures }, clientInfo }: Context) =>
    pictures.urlOf(id, variant, clientInfo.publicUrl) + (signed ? `?signature=${pictures.signatures.sign(id)}` : '');
}

/** What is signed for a link that shows owners a picture of their deleted post, so that they can post it again. */
export const forRedraft = (pictureId: string): string => `${pictureId} for a redraft`;

/** The pictures of a post; undefined for each that the viewer does not have. Those in `attached` are part of the post already, and need no upload. @throws BAD_USER_INPUT */
export function claimForPost(
  context: Context,
  inputs: readonly MediaInput[],
  attached: readonly Picture[] = [],
): Promise<(Picture | undefined)[]> {
  if (inputs.length > limits.mediaPerPostMax) throw badUserInput(`A post has at most ${limits.mediaPerPostMax} pictures.`);
  if (new Set(inputs.map(({ id }) => id)).size < inputs.length) throw badUserInput('A post has each picture once.');
  return Promise.all(
    inputs.map(async (input) => {
      const kept = attached.find(({ id }) => id === input.id);
      return kept ? withCaption(kept, input) : claimPicture(context, 'post', input);
    }),
  );
}

/** An upload of the viewer, ready for a command. @throws BAD_USER_INPUT */
export async function claimPicture(context: Context, purpose: Purpose, input: MediaInput): Promise<Picture | undefined> {
  const found = isPictureId(input.id) ? await context.services.pictures.uploads.claim(viewerOf(context), input.id) : undefined;
  if (found === undefined) return undefined;
  if (found.purpose !== purpose)
    throw badUserInput(`This picture was uploaded with the purpose "${found.purpose}". Upload it with "${purpose}".`);
  return withCaption(found.picture, input);
}

function withCaption({ description: described, focus: focused, ...facts }: Picture, input: MediaInput): Picture {
  const { description = described, focus = focused } = input;
  return { ...facts, ...parseCaption({ description, focus }) };
}

/** @throws BAD_USER_INPUT */
export function parseCaption({ description: typed, focus }: Omit<MediaInput, 'id'>): Caption {
  const description = typed?.trim() ?? '';
  const { mediaDescriptionGraphemesMax: graphemesMax, mediaDescriptionBytesMax: bytesMax } = limits;
  checkStorable(description, 'description');
  if (Buffer.byteLength(description) > bytesMax || hasMoreGraphemes(description, graphemesMax))
    throw badUserInput(`A description has at most ${graphemesMax} characters, and ${bytesMax} bytes.`);
  if (focus && !isFocus(focus)) throw badUserInput('A focus is two numbers from -1 to 1, x and y: in a form "0.5,-0.25".');
  return { ...(isVisible(description) && { description }), ...(focus && { focus: { x: focus.x, y: focus.y } }) };
}
