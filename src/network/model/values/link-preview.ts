import { isStorable } from '../../../actors/decider.ts';
import { isRecord } from '../../../platform/json.ts';
import { isImage, type Image } from './image.ts';

/** What a linked page said about itself when it was fetched. All texts are plain text. */
export interface LinkPreview {
  /** The link in the post. A page cannot replace it, because it could then pose as another site. */
  readonly url: string;
  readonly title: string;
  readonly description: string;
  readonly siteName: string;
  readonly image?: Image;
}

export function isLinkPreview(value: unknown): value is LinkPreview {
  if (!isRecord(value)) return false;
  const { url, title, description, siteName, image, ...unknown } = value;
  return (
    [url, title, description, siteName].every((text) => typeof text === 'string' && isStorable(text)) &&
    (image === undefined || isImage(image)) &&
    Object.keys(unknown).length === 0
  );
}
