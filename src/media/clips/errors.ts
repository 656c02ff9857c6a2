import { limits } from '../../config/limits.ts';
import { serverMessage } from '../../i18n/server-message.ts';
import { MediaError } from '../image.ts';

export const clipDamaged = () => new MediaError('media-unreadable', serverMessage('error.clipDamaged'));

export const clipUnsupported = () => new MediaError('media-type-unsupported', serverMessage('error.clipUnsupported'));

export const clipFileTooLarge = () =>
  new MediaError('media-file-too-large', serverMessage('error.clipFileTooLarge', { max: limits.clipBytesMax / 2 ** 20 }));

export const clipTooLarge = () => new MediaError('media-too-large', serverMessage('error.videoTooLarge'));

export const clipTooLong = () =>
  new MediaError(
    'media-too-long',
    serverMessage('error.clipTooLong', { video: limits.videoDurationMsMax / 60_000, audio: limits.audioDurationMsMax / 60_000 }),
  );

/** ffmpeg exceeded a limit on time, memory or output, which it would do again. */
export const clipTooDemanding = (cause: unknown) => new MediaError('media-too-large', serverMessage('error.clipTooDemanding'), { cause });

export const clipInterrupted = (cause?: unknown) => new MediaError('media-unavailable', serverMessage('error.clipInterrupted'), { cause });
