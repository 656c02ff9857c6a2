import { limits } from '../config/limits.ts';

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** Metadata of a re-encoded image. The dimensions are those of the `original` variant. */
export interface Encoded extends Size {
  readonly animated: boolean;
  readonly blurhash: string;
  readonly files: { readonly [Name in Variant]: { readonly bytes: number; readonly sha256: string } };
}

/** The files stored for each image. `small` is never animated. */
export const variants = ['original', 'small'] as const;
export type Variant = (typeof variants)[number];

const formats = 'JPEG, PNG, WebP, GIF or AVIF';
const megapixels = (pixels: number) => `${pixels / 1e6} megapixels`;

/** The HTTP status and message for each upload or download error. */
const refusals = {
  'media-form-invalid': [400, 'Send a whole form of the type multipart/form-data, with the picture as "file".'],
  'media-not-found': [404, 'There is no such picture.'],
  'media-file-too-large': [413, `A picture has at most ${limits.mediaBytesMax / 2 ** 20} MiB. Send a smaller one.`],
  'media-too-many-files': [413, 'Send one picture at a time.'],
  'media-file-missing': [422, 'The form has no picture. Send it as "file".'],
  'media-field-invalid': [422, 'A field of the form is too long.'],
  'media-unreadable': [422, `This file is no picture, or a part of it is missing. Send ${formats}.`],
  'media-type-unsupported': [
    422,
    'This picture is HEIC, which cannot be read here: send it as JPEG. An iPhone makes those with Settings, Camera, Formats, Most Compatible.',
  ],
  'media-too-large': [
    422,
    `A picture can have up to ${megapixels(limits.mediaPixelsMax)} (progressive: ${limits.mediaProgressivePixelsMax / 1e6}, AVIF: ${limits.mediaAvifPixelsMax / 1e6}). Scale it down.`,
  ],
  'media-too-long': [
    422,
    `An animation has at most ${limits.mediaFramesMax} frames, and ${megapixels(limits.mediaFramePixelsMax)} in all of them. Shorten it, or scale it down.`,
  ],
  'media-too-many-uploads': [429, `${limits.uploadsUnusedMax} of your pictures are not used yet. Use some, or try again tomorrow.`],
  'media-unavailable': [503, 'Pictures cannot be stored or read at the moment. Try again.'],
} as const;
export type RefusalCode = keyof typeof refusals;

/** The message is sent to the client. The cause is only logged. */
export class MediaRefused extends Error {
  override readonly name = 'MediaRefused';
  readonly code: RefusalCode;
  readonly status: number;

  constructor(code: RefusalCode, message: string = refusals[code][1], options?: ErrorOptions) {
    super(message, options);
    this.code = code;
    this.status = refusals[code][0];
  }
}
