import { join } from 'node:path';
import { limits } from '../../../../config/limits.ts';
import type { Decoder } from '../../../../media/decoder.ts';
import { variants, type Encoded, type Size } from '../../../../media/image.ts';
import type { RemoteMediaCache } from '../../../../media/remote-cache.ts';
import { crops } from '../../../model/values/image.ts';
import type { FileFetcher } from './file-fetcher.ts';
import type { RemoteImage } from './queries.ts';

/** What one download works with. */
export interface Download {
  readonly fetcher: FileFetcher;
  readonly decoder: Decoder;
  readonly cache: RemoteMediaCache;
  /** The name of its files in the cache. */
  readonly name: string;
  /** An empty temporary folder. */
  readonly folder: string;
}

/** Re-encodes an image like an upload, so that browsers never receive the other server's bytes. */
export async function cacheImage(download: Download, { source, purpose }: RemoteImage): Promise<void> {
  const { cache, name, folder } = download;
  const { files, width, height } = await fetchImage(download, source, purpose === 'avatar' ? crops.avatar : undefined);
  if (purpose !== 'emoji') await cache.addMeasurements(name, { width, height });
  for (const variant of variants) await cache.add(`${name}.${variant}`, join(folder, variant), files[variant].bytes);
}

/** Leaves the encoded variants in the download's folder. */
export async function fetchImage({ fetcher, decoder, folder }: Download, url: string, crop?: Size): Promise<Encoded> {
  const path = join(folder, 'sent');
  await fetcher.fetchFile(url, path, { bytesMax: limits.mediaBytesMax, timeoutMs: limits.remoteMediaTimeoutMs });
  return decoder.encode({ path, folder, crop, pixelsPerByteMax: limits.remotePixelsPerByteMax });
}
