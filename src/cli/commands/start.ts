import { readConfig } from '../../config/config.ts';
import { collectLargeHeapRarely, defaultTimelineMemoryMb } from '../../platform/machine-memory.ts';
import { usableCores } from '../../node/cores/machine.ts';
import { canUseWorkers, planProcesses } from '../../node/cores/plan.ts';
import { serverSettings } from '../../config/settings.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';
import type { CommandContext } from '../command.ts';
import { runUntilStopped } from './run-until-stopped.ts';

export const spec: CommandSpec = {
  name: 'start',
  summary: 'Start a complete server: event log, actors, PostgreSQL, projections and gateway. With --roles, start one node of a cluster.',
  options: { demo: { description: 'fill an empty site with simulated users who post and follow each other, or resume an earlier demo' } },
  settings: [
    'data',
    'port',
    'host',
    'trustProxy',
    'origins',
    'pushServices',
    'previewOrigins',
    'federation',
    'federationOrigins',
    'federationBudget',
    'remoteContentDays',
    'remoteMediaCache',
    'internetAccess',
    'publicUrl',
    'keepAlive',
    'stopDelay',
    'metricsPort',
    'keepDays',
    'rates',
    'suggest',
    'timelineMemory',
    'mediaUrl',
    'ffmpeg',
    'storageQuota',
    'sweepMax',
    'backupTo',
    'backupDays',
    'extension',
    'logLevel',
    'label',
    'name',
    'operators',
    'backendOnly',
    'cores',
    'roles',
    'log',
    'replicas',
    'space',
    'databaseConnections',
  ],
  environment: [
    ...serverSettings,
    'natsSyncInterval',
    'oidc',
    'sources',
    'mail',
    'media',
    'siteKey',
    'serverKeys',
    'webhookUrl',
    'webhookSecret',
    'webhookTypes',
  ],
  notes: [
    'On Ctrl-C or SIGTERM, Starling finishes the requests in flight and exits. A second signal, at least one second later, makes it exit immediately.',
    '"npm start" runs this command with a larger young generation for the Node.js garbage collector, if the machine has 1.5 GB of memory. Only one server can use a data directory at a time.',
  ],
};

export async function run(args: Arguments, context: CommandContext): Promise<number> {
  const config = readConfig(args.flags);
  const cores = config.cores ?? (canUseWorkers(config) ? usableCores() : 1);
  // Each gateway process has its own heap, so the default budget can be larger with several gateways.
  const timelineMemory = String(defaultTimelineMemoryMb(planProcesses({ ...config, cores })?.gateways || 1));
  const { timelineMemoryMb } = readConfig(args.flags, undefined, undefined, { timelineMemory });
  collectLargeHeapRarely();
  return runUntilStopped({ ...config, cores, timelineMemoryMb }, context, { demo: args.switches.has('demo') });
}
