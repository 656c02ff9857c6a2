import { limits } from '../../../../config/limits.ts';
import type { Image } from '../../../model/values/image.ts';
import { documentsOf, hasType, type Document } from '../document.ts';
import { readClip } from './clips.ts';
import { readFileUrl, readImage } from './images.ts';
import { isShortPost } from './note-text.ts';

/** Files that can be neither shown nor played become links. */
export function readAttachments(document: Document, uri: string): { media: Image[]; links: string[] } {
  const [media, links] = [new Map<string, Image>(), [] as string[]];
  for (const attachment of documentsOf(document['attachment']).slice(0, limits.remoteAttachmentsMax)) {
    const url = readFileUrl(attachment);
    const image = isPreviewedLink(attachment, document) ? undefined : (readClip(attachment, uri) ?? readImage(attachment, uri));
    if (image) media.set(image.id, image);
    else if (url) links.push(url);
  }
  return { media: [...media.values()], links };
}

/** Mastodon attaches the link that it previews, which is a page whatever its name ends with. On Lemmy, such a link is the post's image. */
function isPreviewedLink(attachment: Document, post: Document): boolean {
  return hasType(attachment, 'Link') && attachment['mediaType'] === undefined && isShortPost(post);
}
