import { loadExtension } from '../network/extension/module/load.ts';
import { createExtensionProjection } from '../network/extension/tables/projection.ts';
import { startVersionSweep } from '../network/extension/tables/unused-versions.ts';
import type { Application } from './application.ts';

/** Adds the extension module at `path` to the social network. */
export async function withExtension(network: Application, path: string): Promise<Application> {
  const extension = await loadExtension(path);
  const projection = createExtensionProjection(extension);
  return {
    ...network,
    projections: projection ? [...network.projections, projection] : network.projections,
    async startBackgroundTasks(ports, config, stack) {
      await network.startBackgroundTasks?.(ports, config, stack);
      stack.push('sweep of extension tables', startVersionSweep(projection?.schema, config.natsUrl !== undefined, ports));
    },
  };
}
