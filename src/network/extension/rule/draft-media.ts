import { buffer } from 'node:stream/consumers';
import type { DraftMedia, MediaFile } from '../../../../bin/extension.d.ts';
import { variants, type Variant } from '../../../media/image.ts';
import type { Context } from '../../model/context.ts';
import { isRemoteImage, type Image } from '../../model/values/image.ts';
import type { Guard } from '../context/call.ts';
import { describeValue, WrongUsage } from '../context/failures.ts';

/** The rule gets bytes instead of a URL, because a file must not be served before the rule has accepted it. */
export function toDraftMedia(context: Context, image: Image, guard: Guard): DraftMedia {
  const { id, playback, width, height, animated, description = '' } = image;
  return {
    id,
    type: playback ? clipTypes[playback.type] : 'IMAGE',
    width,
    height,
    animated,
    altText: description,
    read: (variant = 'original') => guard(readFile(context, image, variant)),
  };
}

const clipTypes = { video: 'VIDEO', audio: 'AUDIO' } as const;

async function readFile({ services }: Context, image: Image, variant: Variant): Promise<MediaFile | null> {
  if (!variants.includes(variant)) throw new WrongUsage(`"read" takes "original" or "small", not ${describeValue(variant)}`);
  // Its server can replace the file at any time, so a check would prove nothing.
  if (isRemoteImage(image)) return null;
  const file = await services.images.requireStorage().store.open(`${image.id}.${variant}`);
  if (file === undefined) throw new Error(`the media store lacks the file ${image.id}.${variant}`);
  return { contentType: file.type, bytes: await buffer(file.body) };
}
