import type { FileName } from '../../../media/image.ts';
import type { Context, NetworkServices } from '../../model/context.ts';
import type { Image } from '../../model/values/image.ts';
import { withPoster } from './clips/playback.ts';

export interface Attachment extends Image {
  /** The image is not public, so its URLs need a signature. */
  readonly signed?: true | undefined;
  // `withMeasurements` sets the others, for remote files.
  /** `width` and `height` are only assumed. */
  readonly isSizeUnknown?: true;
  /** It is a short video without sound, which is how Mastodon sends a GIF. */
  readonly loops?: true;
  readonly isUnplayable?: true;
}

export function imageUrl({ services, clientInfo }: Context, image: Attachment, name: FileName): string {
  const { id, signed } = image;
  return services.images.urlOf(id, withPoster(image, name), clientInfo.publicUrl) + signatureQuery(services, id, signed);
}

function signatureQuery({ images: { signatures }, membersOnly }: NetworkServices, id: string, signed: true | undefined): string {
  if (signed) return `?signature=${signatures.sign(id)}`;
  return membersOnly.isOn ? `?signature=${signatures.signForPeriod(memberSigningInput(id))}` : '';
}

/** Changes whenever the URLs of public images do. A cache that contains such URLs must compare it. */
export function imageUrlVersion({ images, membersOnly }: NetworkServices): number {
  return membersOnly.isOn ? images.signatures.period() : -1;
}

/** The text to sign on a members-only site for a URL that would need no signature on a public site. */
export const memberSigningInput = (imageId: string): string => `${imageId} for members`;

/** The text to sign for a URL that shows owners an image from their deleted post, so that they can post it again. */
export const redraftSigningInput = (imageId: string): string => `${imageId} for a redraft`;

/** The text to sign for a URL that shows an image even though its post or owner is gone. */
export const evidenceSigningInput = (imageId: string): string => `${imageId} as evidence`;

/** The text to sign for a URL that shows an image for as long as its post is removed, and not after it is deleted. */
export const removalSigningInput = (imageId: string): string => `${imageId} while removed`;

export interface EvidenceImage extends Image {
  readonly isOfRemovedPost?: boolean;
}

export function evidenceUrl({ services: { images }, clientInfo }: Context, image: EvidenceImage, name: FileName): string {
  const signature = images.signatures.sign((image.isOfRemovedPost ? removalSigningInput : evidenceSigningInput)(image.id));
  return `${images.urlOf(image.id, withPoster(image, name), clientInfo.publicUrl)}?signature=${signature}`;
}
