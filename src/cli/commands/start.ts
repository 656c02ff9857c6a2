import { readConfig } from '../../config/config.ts';
import { collectLargeHeapRarely, defaultTimelineMemoryMb } from '../../platform/machine-memory.ts';
import { coresOfMachine } from '../../node/cores/machine.ts';
import { maySpread, planProcesses } from '../../node/cores/plan.ts';
import { serverSettings } from '../../config/settings.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';
import type { CommandContext } from '../command.ts';
import { runUntilStopped } from './run-until-stopped.ts';

export const spec: CommandSpec = {
  name: 'start',
  summary: 'Run everything: event log, actors, PostgreSQL, projections and the GraphQL gateway. Or a node of a cluster, with some roles.',
  options: { demo: { description: 'fill an empty system with a small lively population that posts and follows; one that has it goes on' } },
  settings: [
    'data',
    'port',
    'host',
    'trustProxy',
    'origins',
    'pushServices',
    'publicUrl',
    'keepAlive',
    'stopDelay',
    'metricsPort',
    'keepDays',
    'rates',
    'suggest',
    'timelineMemory',
    'mediaUrl',
    'sweepMax',
    'logLevel',
    'label',
    'name',
    'operators',
    'cores',
    'roles',
    'log',
    'replicas',
    'space',
    'databaseConnections',
  ],
  environment: [...serverSettings, 'oidc', 'sources', 'mail', 'media', 'siteKey'],
  notes: [
    'Ctrl-C or SIGTERM: finish what runs, then stop. A second one, a second later, does not wait.',
    'npm start does the same, with a larger young generation for Node. One data directory belongs to one process at a time.',
  ],
};

export async function run(given: Arguments, context: CommandContext): Promise<number> {
  const config = readConfig(given.flags);
  const cores = config.cores ?? (maySpread(config) ? coresOfMachine() : 1);
  // Each gateway brings a heap of its own, so several may take more together.
  const timelineMemory = String(defaultTimelineMemoryMb(planProcesses({ ...config, cores })?.gateways || 1));
  const { timelineMemoryMb } = readConfig(given.flags, undefined, undefined, { timelineMemory });
  collectLargeHeapRarely();
  return runUntilStopped({ ...config, cores, timelineMemoryMb }, context, { demo: given.switches.has('demo') });
}
