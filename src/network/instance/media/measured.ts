import type { Measurements } from '../../../media/image.ts';
import { all, type MaybePromise } from '../../../platform/maybe-promise.ts';
import type { Context } from '../../model/context.ts';
import { assumedSize } from '../../model/values/remote-file.ts';
import type { Attachment } from './urls.ts';

/** A longer video without sound is probably a screen recording, which needs a player's controls. */
const gifMsMax = 60_000;

/** Corrects what another server stated about a file with what its download has shown. An upload is returned as it is. */
export function withMeasurements({ services }: Context, image: Attachment): MaybePromise<Attachment> {
  if (image.source === undefined) return image;
  return services.remoteMedia?.measurementsOf(image.id).then((measured) => merge(image, measured)) ?? merge(image, {});
}

export function allWithMeasurements(context: Context, images: readonly Attachment[]): MaybePromise<Attachment[]> {
  return all(images.map((image) => withMeasurements(context, image)));
}

function merge(image: Attachment, { width, height, durationMs, isSilent, isUnplayable }: Measurements): Attachment {
  const playback = image.playback && { ...image.playback, durationMs: durationMs ?? image.playback.durationMs };
  const isAssumed = image.width === assumedSize.width && image.height === assumedSize.height;
  return {
    ...image,
    ...(width && height ? { width, height } : isAssumed && { isSizeUnknown: true }),
    ...(playback && { playback }),
    ...(playback?.type === 'video' && isSilent && playback.durationMs <= gifMsMax && { loops: true }),
    ...(isUnplayable && { isUnplayable }),
  };
}
