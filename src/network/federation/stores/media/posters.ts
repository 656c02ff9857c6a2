import { join } from 'node:path';
import type { Encoded, Measurements } from '../../../../media/image.ts';
import { splitSource } from '../../../model/values/remote-file.ts';
import { sampleVideo } from './clips.ts';
import { ignoreBadFile, ignoreLastingFailure } from './failures.ts';
import { fetchImage, type Download } from './images.ts';
import type { RemoteClip } from './table.ts';

/** Writes the first frame of a video as an image. Returns false if this node cannot do that. */
export type ExtractFrame = (input: string, output: string) => Promise<boolean>;

/** The poster is the image that the other server names, the video's first frame, or its blurhash, whichever is available first. */
export async function cachePoster(download: Download, source: string, clip: RemoteClip, extractFrame: ExtractFrame): Promise<void> {
  const { decoder, cache, name, folder } = download;
  const { url, posterUrl } = splitSource(source);
  const [sample, frame] = [join(folder, 'sample'), join(folder, 'frame')];
  const measured = clip.type === 'video' ? await sampleVideo(download, url, sample).catch(ignoreLastingFailure) : undefined;

  async function encodeFrame(): Promise<Encoded | undefined> {
    const hasFrame = measured && !measured.isUnplayable && (await extractFrame(sample, frame));
    return hasFrame ? decoder.encode({ path: frame, folder }) : undefined;
  }

  const named = posterUrl === undefined ? undefined : await fetchImage(download, posterUrl).catch(ignoreLastingFailure);
  const real = named ?? (await encodeFrame().catch(ignoreBadFile));
  const { blurhash, width, height } = { ...clip, ...measured };
  const poster = real ?? (await decoder.encode({ path: frame, folder, placeholder: { blurhash, width, height } }));
  // A named poster need not have the shape of its video.
  const size: Measurements = real && (clip.type === 'audio' || !named) ? { width: real.width, height: real.height } : {};
  await cache.addMeasurements(name, { ...size, ...measured });
  await cache.add(`${name}.small`, join(folder, 'small'), poster.files.small.bytes);
}
