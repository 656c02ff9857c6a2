import type { Config } from '../../config/config.ts';
import type { EventLog } from '../../events/event-log.ts';
import { RemoteMediaCache, remoteCacheFolder } from '../../media/remote-cache.ts';
import type { NetworkServices } from '../../network/model/context.ts';
import { exists } from '../../platform/disk/exists.ts';
import type { ShutdownStack } from '../shutdown-stack.ts';

/** Adds `remoteMedia` to a gateway's services. */
export async function startMediaProxy(services: NetworkServices, log: EventLog, config: Config, stack: ShutdownStack): Promise<void> {
  const folder = config.media && remoteCacheFolder(config.media, log.namespace);
  if (folder === undefined || !(services.federation || (await exists(folder)))) return;
  const { createMediaProxy } = await import('../../network/federation/stores/media/proxy.ts');
  const cache = new RemoteMediaCache(folder, config.remoteMediaCacheMb * 2 ** 20, services.clock);
  const remoteMedia = createMediaProxy(services, cache);
  Object.assign(services, { remoteMedia, remoteMediaCache: cache });
  stack.push('media proxy', () => {
    // Interrupts the downloads.
    services.federation?.client.close();
    return remoteMedia.close();
  });
}
