import type { Variant } from '../../../media/image.ts';
import type { Context } from '../../model/context.ts';
import type { Image } from '../../model/image.ts';

export interface Attachment extends Image {
  /** The image is not public, so its URLs need a signature. */
  readonly signed?: true | undefined;
}

export function imageUrl({ services: { images }, clientInfo }: Context, { id, signed }: Attachment, variant: Variant): string {
  return images.urlOf(id, variant, clientInfo.publicUrl) + (signed ? `?signature=${images.signatures.sign(id)}` : '');
}

/** The text to sign for a URL that shows owners an image from their deleted post, so that they can post it again. */
export const redraftSigningInput = (imageId: string): string => `${imageId} for a redraft`;

/** The text to sign for a URL that shows an image even though its post or owner is gone. */
export const evidenceSigningInput = (imageId: string): string => `${imageId} as evidence`;
