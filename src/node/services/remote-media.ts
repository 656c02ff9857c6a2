import { RemoteMediaCache, remoteCacheFolder } from '../../media/remote-cache.ts';
import type { NetworkServices } from '../../network/model/context.ts';
import { exists } from '../../platform/disk/exists.ts';
import type { Wiring } from './wiring.ts';

/** Adds `remoteMedia`. A site that has turned federation off still needs it, to serve and expire what it has cached. */
export async function addRemoteMedia({ ports, config, stack }: Wiring, services: NetworkServices): Promise<void> {
  const folder = config.media && remoteCacheFolder(config.media, ports.log.namespace);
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
