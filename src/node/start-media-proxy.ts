import type { Config } from '../config/config.ts';
import type { EventLog } from '../events/event-log.ts';
import { RemoteMediaCache, remoteCacheFolder } from '../media/remote-cache.ts';
import { DomainRules } from '../network/federation/domains/rules.ts';
import { readErasureState } from '../network/instance/erasure/state.ts';
import type { NetworkServices } from '../network/model/context.ts';
import { exists } from '../platform/disk/exists.ts';
import { repeat } from '../platform/repeat.ts';
import type { ShutdownStack } from './shutdown-stack.ts';

const erasureCheckMs = 60_000;

/** Adds `remoteMedia` to a gateway's services. */
export async function startMediaProxy(services: NetworkServices, log: EventLog, config: Config, stack: ShutdownStack): Promise<void> {
  const folder = config.media && remoteCacheFolder(config.media, log.namespace);
  if (folder === undefined || !(services.federation || (await exists(folder)))) return;
  const { createMediaProxy } = await import('../network/federation/media/proxy.ts');
  const cache = new RemoteMediaCache(folder, config.remoteMediaCacheMb * 2 ** 20, services.clock);
  const remoteMedia = createMediaProxy(services, cache, services.federation?.domains ?? (await new DomainRules(log).refresh()));
  Object.assign(services, { remoteMedia });
  stack.push('media proxy', () => {
    // Interrupts the downloads.
    services.federation?.client.close();
    return remoteMedia.close();
  });
  if (services.siblings?.isFirst ?? true) stack.push('erasure of cached media', followErasures(services, log, cache));
}

/** An erasure clears the cache of its own node, but cannot reach those on other machines. */
function followErasures(services: NetworkServices, log: EventLog, cache: RemoteMediaCache): () => Promise<void> {
  let clearedUntil: number | undefined;
  return repeat(
    services,
    { firstMs: 0, intervalMs: erasureCheckMs, failure: 'could not clear the cache of remote media; retrying' },
    async () => {
      const erasedAt = (await readErasureState(log)).completed?.time ?? 0;
      if (erasedAt !== clearedUntil) await cache.trim(erasedAt);
      clearedUntil = erasedAt;
    },
  );
}
