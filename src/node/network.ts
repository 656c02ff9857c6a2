import type { Config } from '../config/config.ts';
import { eventTypes } from '../network/events.ts';
import { decider } from '../network/commands.ts';
import type { Application } from './application.ts';
import { stateTableSql, projections } from '../network/tables.ts';
import { initializeLog } from '../network/initialize-log.ts';
import { startJobs } from './start-jobs.ts';
import { loadProjectionNodeJobs } from '../network/jobs.ts';
import { watchDamage } from './watch-damage.ts';

/** The social network, packaged as an application for the engine. */
const network: Application = {
  eventTypes,
  decider,
  projections,
  stateTableSql,
  initializeLog,
  watchDamage,
  inspect: async (node) => (await (await import('./findings/inspect-node.ts')).inspectNode(node)).findings,
  async startBackgroundTasks(ports, config, stack) {
    await startJobs(await loadProjectionNodeJobs(ports, config), ports, stack);
  },
  loadApi: async () => (await import('./network-api.ts')).loadNetworkApiModule(),
};

/**
 * Returns the social network, together with the extension if one is configured.
 * @throws {InvalidExtension}
 */
export async function loadNetwork({ extension }: Pick<Config, 'extension'>): Promise<Application> {
  return extension === undefined ? network : (await import('./network-extension.ts')).withExtension(network, extension);
}
