import { hash } from 'node:crypto';
import DataLoader from 'dataloader';
import { LRUCache } from 'lru-cache';
import { limits } from '../../../../config/limits.ts';
import { extractFirstFrame } from '../../../../media/clips/first-frame.ts';
import { Decoder } from '../../../../media/decoder.ts';
import { MediaError, type Measurements, type Variant } from '../../../../media/image.ts';
import type { RemoteMediaCache } from '../../../../media/remote-cache.ts';
import type { MediaKey } from '../../../../media/store/media-store.ts';
import { Semaphore } from '../../../../platform/semaphore.ts';
import { parseUrl } from '../../../../text/parse-url.ts';
import type { RemoteMedia } from '../../../instance/media/remote-media.ts';
import type { NetworkServices } from '../../../model/context.ts';
import { waitForLogTail } from '../../../model/read-your-writes.ts';
import { splitSource } from '../../../model/values/remote-file.ts';
import { chargeDownload } from '../budgets/media.ts';
import { hostOf } from '../../protocol/document.ts';
import { isFederating, type FederatingServices } from '../../server/services.ts';
import { cacheClip } from './clips.ts';
import { Downloads } from './downloads.ts';
import { createFileFetcher } from './file-fetcher.ts';
import { cacheImage, type Download } from './images.ts';
import { cachePoster, type ExtractFrame } from './posters.ts';
import { findRemoteImages, type RemoteImage } from './queries.ts';
import { domainRulesSetting, type DomainRules } from '../domains/rules.ts';

/** One response asks for the measurements of a file several times. */
const measurementsKeptMs = 1_000;

/**
 * Downloads a remote file when someone first requests it, so that browsers never contact another server. While federation is off or paused,
 * only cached files are served.
 */
export function createMediaProxy(services: NetworkServices, cache: RemoteMediaCache): RemoteMedia & { close(): Promise<void> } {
  // Uploads have another decoder, so they never wait for remote images.
  const decoder = new Decoder(services.clock, services.images.memory);
  const downloads = new Downloads(services.clock, limits.remoteMediaDownloadsMax);
  // Clips take much longer, and would hold up images.
  const clipDownloads = new Downloads(services.clock, limits.remoteClipDownloadsMax);
  const frames = new Semaphore(1);
  const measurements = new LRUCache<string, Promise<Measurements>>({
    max: 1_000,
    ttl: measurementsKeptMs,
    // A post must be readable while the disk is not.
    memoMethod: (id) => cache.readMeasurements(toName(id)).catch(() => ({})),
  });
  const images = new DataLoader((ids: readonly string[]) => findRemoteImages(services.database, ids), {
    cache: false,
    batchScheduleFn: setImmediate,
  });

  const domains = (): DomainRules => services.settings.current(domainRulesSetting);

  /** The allow list does not apply to the host of a file, which is often a content delivery network. */
  function isRejected(host: string): boolean {
    const rule = domains().ruleFor(host);
    return rule !== undefined && (rule.rejectMedia || rule.severity === 'suspend');
  }

  function isAllowed({ server, domain, source }: RemoteImage): boolean {
    const { url, posterUrl = url } = splitSource(source);
    return domains().allows(server) && ![server, domain, hostOf(url), parseUrl(posterUrl)?.host ?? ''].some(isRejected);
  }

  /** Anyone can make ffmpeg read these files, so it runs only in its full sandbox. */
  const extractFrame: ExtractFrame = async (input, output) => {
    const ffmpeg = await services.images.findFfmpeg();
    if (ffmpeg?.sandbox !== 'landlock+seccomp') return false;
    await frames.run(() => extractFirstFrame(ffmpeg, services.clock, services.images.memory, input, output));
    return true;
  };

  function download(federating: FederatingServices, image: RemoteImage, variant: Variant): Promise<void> {
    const { client, origin } = federating.federation;
    const { id, clip, source, server } = image;
    const name = cacheName(image);
    // A request to this server could wait for itself.
    const fetcher = createFileFetcher(client, (host) => host !== hostOf(origin) && !isRejected(host));
    function run(queue: Downloads, work: (download: Download) => Promise<void>): Promise<void> {
      const inFolder = () => services.images.requireStorage().withFolder((folder) => work({ fetcher, decoder, cache, name, folder }));
      return queue.run(name, server, () => chargeDownload(federating, image, inFolder)).finally(() => measurements.delete(id));
    }
    if (clip === null) return run(downloads, (each) => cacheImage(each, image));
    return variant === 'small'
      ? run(downloads, (each) => cachePoster(each, source, clip, extractFrame))
      : run(clipDownloads, (each) => cacheClip(each, splitSource(source).url));
  }

  return {
    store: cache.store,

    async accessTo(id) {
      const image = (await images.load(id)) ?? (await waitForLogTail(services).then(() => images.load(id)));
      return image?.access ?? 'none';
    },

    measurementsOf: (id) => measurements.memo(id),

    async load(id, variant) {
      // Evidence of deleted content has no row, so moderators can see it only while it is cached.
      const image = await images.load(id);
      if (image && !isAllowed(image)) throw new MediaError('media-not-found');
      const key: MediaKey = `${image ? cacheName(image) : toName(id)}.${variant}`;
      if (await cache.touch(key)) return key;
      if (image === undefined || !isFederating(services)) throw new MediaError('media-not-found');
      await download(services, image, variant);
      return key;
    },

    async close() {
      await decoder.close();
      await Promise.all([downloads.settled(), clipDownloads.settled()]);
    },
  };
}

/** An emoji has another id in each post, but is downloaded only once. */
const cacheName = ({ id, purpose, server, source }: RemoteImage): string => toName(purpose === 'emoji' ? `${server} ${source}` : id);

/** All remote ids start alike, and would otherwise share one subfolder. */
const toName = (text: string): string => hash('sha256', text).slice(0, 32);
