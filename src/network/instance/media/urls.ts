import type { Variant } from '../../../media/image.ts';
import type { Context } from '../../model/context.ts';
import type { Image } from '../../model/image.ts';

export interface Attachment extends Image {
  /** The picture is not public, so its URLs need a signature. */
  readonly signed?: true | undefined;
}

export function pictureUrl({ services: { pictures }, clientInfo }: Context, { id, signed }: Attachment, variant: Variant): string {
  return pictures.urlOf(id, variant, clientInfo.publicUrl) + (signed ? `?signature=${pictures.signatures.sign(id)}` : '');
}

/** The text to sign for a URL that shows owners a picture of their deleted post, so that they can post it again. */
export const forRedraft = (pictureId: string): string => `${pictureId} for a redraft`;

/** The text to sign for a URL that shows a picture although its post or owner is gone. */
export const asEvidence = (pictureId: string): string => `${pictureId} as evidence`;
