import { hash } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import DataLoader from 'dataloader';
import { limits } from '../../../config/limits.ts';
import { Decoder } from '../../../media/decoder.ts';
import { MediaError, variants } from '../../../media/image.ts';
import type { RemoteMediaCache } from '../../../media/remote-cache.ts';
import { toStoreError } from '../../../media/store/file-store.ts';
import type { MediaKey } from '../../../media/store/media-store.ts';
import type { RemoteMedia } from '../../instance/media/remote-media.ts';
import type { NetworkServices } from '../../model/context.ts';
import { crops } from '../../model/image.ts';
import { waitForLogTail } from '../../model/read-your-writes.ts';
import { hostOf } from '../protocol/document.ts';
import { isFederating, type Federation } from '../server/services.ts';
import { Downloads } from './downloads.ts';
import { findRemoteImages, type RemoteImage } from './queries.ts';
import { domainRulesSetting, type DomainRules } from '../domains/rules.ts';

/**
 * Downloads a remote image when someone first views it, and re-encodes it like an upload. Browsers therefore never contact another server, and
 * never receive its bytes. While federation is off or paused, only cached images are served.
 */
export function createMediaProxy(services: NetworkServices, cache: RemoteMediaCache): RemoteMedia & { close(): Promise<void> } {
  // Uploads have another decoder, so they never wait for remote images.
  const decoder = new Decoder(services.clock);
  const downloads = new Downloads(services.clock);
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

  const isAllowed = ({ server, domain, source }: RemoteImage): boolean =>
    domains().allows(server) && ![server, domain, hostOf(source)].some(isRejected);

  function download({ client, origin }: Federation, image: RemoteImage): Promise<void> {
    return services.images.requireStorage().withFolder(async (folder) => {
      const { body } = await client.get(image.source, {
        headers: () => ({ accept: 'image/*, */*;q=0.5' }),
        bytesMax: limits.mediaBytesMax,
        timeoutMs: limits.remoteMediaTimeoutMs,
        // A request to this server could wait for itself.
        allowsHost: (host) => host !== hostOf(origin) && !isRejected(host),
      });
      const path = join(folder, 'sent');
      await writeFile(path, body).catch((cause: unknown) => Promise.reject(toStoreError(cause)));
      const { files } = await decoder.encode({ path, folder, crop: image.purpose === 'avatar' ? crops.avatar : undefined });
      for (const variant of variants) await cache.add(`${cacheName(image)}.${variant}`, join(folder, variant), files[variant].bytes);
    });
  }

  return {
    store: cache.store,

    async accessTo(id) {
      const image = (await images.load(id)) ?? (await waitForLogTail(services).then(() => images.load(id)));
      return image?.access ?? 'none';
    },

    async load(id, variant) {
      // Evidence of deleted content has no row, so moderators can see it only while it is cached.
      const image = await images.load(id);
      if (image && !isAllowed(image)) throw new MediaError('media-not-found');
      const name = image ? cacheName(image) : toName(id);
      const key: MediaKey = `${name}.${variant}`;
      if (await cache.touch(key)) return key;
      if (image === undefined || !isFederating(services)) throw new MediaError('media-not-found');
      await downloads.run(name, image.server, () => download(services.federation, image));
      return key;
    },

    async close() {
      await decoder.close();
      await downloads.settled();
    },
  };
}

/** An emoji has another id in each post, but is downloaded only once. */
const cacheName = ({ id, purpose, server, source }: RemoteImage): string => toName(purpose === 'emoji' ? `${server} ${source}` : id);

/** All remote ids start alike, and would otherwise share one subfolder. */
const toName = (text: string): string => hash('sha256', text).slice(0, 32);
