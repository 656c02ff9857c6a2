import { readConfig } from '../../config/config.ts';
import { logEngines, serverSettings, settings } from '../../config/settings.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';
import type { CommandContext } from '../command.ts';
import { runUntilStopped } from './run-until-stopped.ts';

export const spec: CommandSpec = {
  name: 'actors',
  summary: 'Join one more actor node to a running cluster.',
  settings: ['data', 'host', 'metricsPort', 'log', 'space', 'logLevel', 'label', 'name'],
  meanings: {
    data: 'data directory (default: a temporary one, since nothing has to be kept on this machine)',
    log: `event log: ${logEngines.slice(1).join(', ')} (default jetstream)`,
    space: 'keeps systems apart that share servers (default "starling")',
    nats: `${settings.nats.description} (needed)`,
    eventStoreDb: `${settings.eventStoreDb.description}, with --log eventstoredb`,
  },
  environment: serverSettings.filter((name) => name !== 'database'),
  notes: ['Ctrl-C or SIGTERM: hand the shards over, finish what waits, then stop.'],
};

export async function run(given: Arguments, context: CommandContext): Promise<number> {
  const config = readConfig(given.flags, undefined, undefined, { log: 'jetstream' });
  return runUntilStopped({ ...config, roles: ['actors'] }, context);
}
