import { join } from 'node:path';
import { limits } from '../../../../config/limits.ts';
import { readMp4Index } from '../../../../media/clips/mp4-index.ts';
import { MediaError, type Measurements } from '../../../../media/image.ts';
import { detectFileType } from '../../../../media/store/file-store.ts';
import { ignoreBadFile } from './failures.ts';
import type { Download } from './images.ts';

const bytesMaxOf = ({ cache }: Download): number => Math.min(limits.remoteClipBytesMax, cache.fileBytesMax);

/** Every file that is not on the list of playable formats would be served as an image. */
const isPlayable = async (path: string): Promise<boolean> => !(await detectFileType(path)).startsWith('image/');

/** Stores a video or audio file as it is, if its first bytes are those of a playable format. */
export async function cacheClip(download: Download, url: string): Promise<void> {
  const { fetcher, cache, name, folder } = download;
  const path = join(folder, 'clip');
  try {
    const bytes = await fetcher.fetchFile(url, path, { bytesMax: bytesMaxOf(download), timeoutMs: limits.remoteClipTimeoutMs });
    if (!(await isPlayable(path))) throw new MediaError('media-type-unsupported');
    await cache.addMeasurements(name, { ...(await readMp4Index(path)).measured, isUnplayable: false });
    await cache.add(`${name}.original`, path, bytes);
  } catch (error) {
    if (error instanceof MediaError) await cache.addMeasurements(name, { isUnplayable: true });
    throw error;
  }
}

/** Downloads only the beginning of a video to `path`, and its index if that comes later. GoToSocial leaves it at the end. */
export async function sampleVideo(download: Download, url: string, path: string): Promise<Measurements> {
  const { fetcher } = download;
  const bytes = (await fetcher.fetchPart(url, path, 0)) ?? bytesMaxOf(download);
  if (bytes > bytesMaxOf(download) || !(await isPlayable(path))) return { isUnplayable: true };
  const { measured = {}, missingFrom = 0 } = await readMp4Index(path);
  if (missingFrom === 0 || missingFrom >= bytes) return measured;
  await fetcher.fetchPart(url, path, missingFrom).catch(ignoreBadFile);
  return (await readMp4Index(path)).measured ?? {};
}
