import { isStorable } from '../../../actors/decider.ts';
import { isRecord } from '../../../platform/json.ts';
import { limits } from '../../../config/limits.ts';
import type { Playback } from '../../../media/image.ts';

/**
 * Image metadata, as stored in commands, events and rows. The files are in the media store. A video or audio file is an image, its poster,
 * with `playback`.
 */
export interface Image extends Caption {
  /** 128 random bits, also used in the image's file names. */
  readonly id: string;
  readonly width: number;
  readonly height: number;
  readonly animated: boolean;
  readonly blurhash: string;
  readonly playback?: Playback;
  /** The URL of a file on another server, which the media proxy serves. For a clip, read it with `splitSource`. */
  readonly source?: string;
}

/** The metadata that the author supplies: alt text (`description`) and a focal point. */
export interface Caption {
  readonly description?: string | undefined;
  /** Each coordinate ranges from -1 (left, bottom) to 1 (right, top). */
  readonly focus?: { readonly x: number; readonly y: number } | undefined;
}

/** The size that an image is cropped to, by purpose. */
export const crops = {
  post: undefined,
  avatar: { width: 400, height: 400 },
  header: { width: 1_500, height: 500 },
  logo: { width: 512, height: 512, keepsShape: true },
  cover: { width: 1_500, height: 750 },
} as const;
export type Purpose = keyof typeof crops;

export const isImageId = (id: unknown): boolean => typeof id === 'string' && /^[\da-f]{32}$/.test(id);

/** The id tells remote images from uploads, because nothing else remains of an erased image. */
export const remoteImageIdPrefix = 'fed1fed1fed1';
export const isRemoteImage = ({ id }: Pick<Image, 'id'>): boolean => id.startsWith(remoteImageIdPrefix);
export const uploadsAmong = (images: readonly Image[] = []): Image[] => images.filter((image) => !isRemoteImage(image));

export function isImage(value: unknown): value is Image {
  if (!isRecord(value)) return false;
  const { id, width, height, animated, blurhash, description, focus, playback, source = '', ...unknown } = value;
  return (
    isImageId(id) &&
    [width, height].every((side) => Number.isInteger(side) && (side as number) > 0) &&
    typeof animated === 'boolean' &&
    typeof blurhash === 'string' &&
    typeof source === 'string' &&
    isStorable(source) &&
    (description === undefined || (typeof description === 'string' && isStorable(description))) &&
    (focus === undefined || isFocus(focus)) &&
    (playback === undefined || isPlayback(playback)) &&
    Object.keys(unknown).length === 0
  );
}

function isPlayback(playback: unknown): boolean {
  if (!isRecord(playback)) return false;
  const { type, durationMs, frameRate = 0, ...unknown } = playback;
  return (
    (type === 'video' || type === 'audio') &&
    Number.isInteger(durationMs) &&
    Number.isFinite(frameRate) &&
    Object.keys(unknown).length === 0
  );
}

/** Video and audio need event generation 5. */
export const hasClips = (media: readonly Image[] | undefined): boolean => media?.some(({ playback }) => playback !== undefined) ?? false;

export function isFocus(focus: unknown): boolean {
  return isRecord(focus) && [focus['x'], focus['y']].every((part) => typeof part === 'number' && Math.abs(part) <= 1);
}

/** Only commands are checked against limits, so that stored events stay readable when a limit changes. */
export function isWithinMediaLimits(images: readonly Image[], countMax: number): boolean {
  return images.length <= countMax && images.every(({ description = '' }) => description.length <= limits.mediaDescriptionBytesMax);
}

/** Keeps the random id, so that a redacted log produces the same `picture_uses` rows. The sweeper finds the files to delete by them. */
export const eraseImage = ({ id }: Image): Image => ({ id, width: 1, height: 1, animated: false, blurhash: '' });

export const isErasedImage = ({ blurhash }: Image): boolean => blurhash === '';
