import { limits } from '../config/limits.ts';
import { serverMessage, toServerMessage, type ServerMessage } from '../i18n/server-message.ts';
import type { PlayableExtension } from './clips/playable.ts';
import type { Digest } from './digest.ts';

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** The size of a still image that is made from an upload. */
export interface Crop extends Size {
  /** Cuts nothing off. `original` keeps its proportions within twice this size, and `small` is padded to exactly this size. */
  readonly keepsShape?: boolean;
}

/** What a clip, which is a video or audio file, has in addition to an image's metadata. */
export interface Playback {
  readonly type: 'video' | 'audio';
  /** 0 for a remote clip whose server does not state it. */
  readonly durationMs: number;
  /** Absent for audio and for remote clips. */
  readonly frameRate?: number;
}

/** What the download of a remote file has shown. */
export interface Measurements extends Partial<Size> {
  readonly durationMs?: number;
  /** It is a video without an audio track. */
  readonly isSilent?: boolean;
  /** It is a clip that is too large, or not in a playable format. */
  readonly isUnplayable?: boolean;
}

/** Metadata of a re-encoded image or clip. The dimensions are those of the `original` variant. */
export interface Encoded extends Size {
  readonly animated: boolean;
  readonly blurhash: string;
  readonly playback?: Playback;
  readonly files: { readonly [Name in Variant]: Digest };
}

/** The files stored for each image. `small` is never animated. For a clip, they are the MP4 and its poster. */
export const variants = ['original', 'small'] as const;
export type Variant = (typeof variants)[number];

/** The end of a download URL. Some players need an extension. */
export type FileName = Variant | `original.${PlayableExtension}`;

/** The HTTP status and message for each upload or download error. */
export const mediaErrors = {
  'media-form-invalid': [400, 'Send a complete multipart/form-data body, with the upload in the "file" field.'],
  'media-not-found': [404, serverMessage('error.imageNotFound')],
  'media-file-too-large': [413, serverMessage('error.imageFileTooLarge', { max: limits.mediaBytesMax / 2 ** 20 })],
  'media-too-many-files': [413, 'Upload one file per request.'],
  'media-file-missing': [422, 'The form contains no file. Send it in the "file" field.'],
  'media-field-invalid': [422, 'A form field is too long.'],
  'media-unreadable': [422, serverMessage('error.imageUnreadable')],
  'media-type-unsupported': [422, serverMessage('error.heicUnsupported')],
  'media-too-large': [
    422,
    serverMessage('error.imageTooLarge', {
      max: limits.mediaPixelsMax / 1e6,
      progressive: limits.mediaProgressivePixelsMax / 1e6,
      avif: limits.mediaAvifPixelsMax / 1e6,
    }),
  ],
  'media-too-long': [
    422,
    serverMessage('error.animationTooLong', { frames: limits.mediaFramesMax, max: limits.mediaFramePixelsMax / 1e6 }),
  ],
  'media-quota-exceeded': [422, 'The file does not fit in your storage quota. Delete posts or messages with media to make room.'],
  'media-too-many-uploads': [429, serverMessage('error.tooManyUnusedUploads', { max: limits.uploadsUnusedMax })],
  'media-unavailable': [503, serverMessage('error.mediaUnavailable')],
} as const;
export type MediaErrorCode = keyof typeof mediaErrors;

/** The message is sent to the client. The cause is only logged. */
export class MediaError extends Error {
  override readonly name = 'MediaError';
  readonly code: MediaErrorCode;
  readonly status: number;
  readonly reason: ServerMessage;

  constructor(code: MediaErrorCode, message: string | ServerMessage = mediaErrors[code][1], options?: ErrorOptions) {
    const reason = toServerMessage(message);
    super(reason.message, options);
    this.reason = reason;
    this.code = code;
    this.status = mediaErrors[code][0];
  }
}
