import { readExecutableSchema } from '../api/graphql/schema-text.ts';
import { loadExtension } from '../network/extension/module/load.ts';
import { createExtensionProjection } from '../network/extension/tables/projection.ts';
import { versionSweepJob } from '../network/extension/tables/unused-versions.ts';
import type { Application } from './application.ts';
import { startJobs } from './start-jobs.ts';

/** Adds the extension module at `path` to the social network. */
export async function withExtension(network: Application, path: string): Promise<Application> {
  const extension = await loadExtension(path);
  // Validate the schema on every node, before an unusable version replaces the tables of a working one.
  readExecutableSchema(extension);
  const projection = createExtensionProjection(extension);
  return {
    ...network,
    extension: extension.name,
    projections: projection ? [...network.projections, projection] : network.projections,
    async startBackgroundTasks(ports, config, stack) {
      await network.startBackgroundTasks?.(ports, config, stack);
      await startJobs([versionSweepJob(projection?.schema, config.natsUrl !== undefined, ports)], ports, stack);
    },
    loadApi: async () => (await import('./network-api.ts')).loadNetworkApiModule(extension),
  };
}
