import { readConfig } from '../../config/config.ts';
import { logEngines, serverSettings, settings } from '../../config/settings.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';
import type { CommandContext } from '../command.ts';
import { runUntilStopped } from './run-until-stopped.ts';

export const spec: CommandSpec = {
  name: 'actors',
  summary: 'Add an actor node to a running cluster.',
  settings: ['data', 'host', 'metricsPort', 'log', 'space', 'logLevel', 'label', 'name'],
  settingDescriptions: {
    data: 'data directory (default: a temporary directory, because an actor node stores nothing locally)',
    log: `event log engine: ${logEngines.slice(1).join(', ')} (default jetstream)`,
    space: 'name that separates this system from others on the same servers (default "starling")',
    nats: `${settings.nats.description} (required)`,
    eventStoreDb: `${settings.eventStoreDb.description}; required with --log eventstoredb`,
  },
  environment: serverSettings.filter((name) => name !== 'database'),
  notes: ['On Ctrl-C or SIGTERM, the node hands its shards over to the other nodes, finishes its queued commands and exits.'],
};

export async function run(args: Arguments, context: CommandContext): Promise<number> {
  const config = readConfig(args.flags, undefined, undefined, { log: 'jetstream' });
  return runUntilStopped({ ...config, roles: ['actors'] }, context);
}
