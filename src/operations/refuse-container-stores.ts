import { ConfigError, type Config } from '../config/config.ts';
import { settings } from '../config/settings.ts';
import { endsWithContainer } from '../platform/disk/container-files.ts';

/**
 * A backup or a media store without a volume would work until the container is replaced, and then be gone.
 * @throws {ConfigError}
 */
export async function refuseContainerStores(config: Config): Promise<void> {
  for (const name of ['backupTo', 'media'] as const) {
    const store = config[name];
    if (store === undefined || !('folder' in store) || store.folder.startsWith(`${config.dataDirectory}/`)) continue;
    if (await endsWithContainer(store.folder))
      throw new ConfigError(
        `${settings[name].environment}: ${store.folder} is not on a volume, so it would be deleted with this container. ` +
          'Mount a volume there, or set the variable to a bucket or to none',
      );
  }
}
