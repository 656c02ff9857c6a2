import { mainFileOf } from '../../../instance/media/clips/playback.ts';
import type { Image } from '../../../model/values/image.ts';
import type { Document } from '../../protocol/document.ts';
import type { FederatingServices } from '../../server/services.ts';

/** Other servers may keep the URL instead of a copy, so a restricted file gets a signature that does not expire. */
export async function writeAttachment({ images, federation }: FederatingServices, image: Image, isRestricted = false): Promise<Document> {
  const { id, width, height, blurhash, description, focus, playback } = image;
  const file = await images.storage?.store.get(`${id}.original`);
  return {
    type: playback ? 'Document' : 'Image',
    mediaType: file?.type,
    url:
      images.urlOf(id, mainFileOf(image), federation.origin) + (isRestricted ? `?signature=${images.signatures.signPermanently(id)}` : ''),
    name: description,
    blurhash,
    width,
    height,
    focalPoint: focus && [focus.x, focus.y],
  };
}
