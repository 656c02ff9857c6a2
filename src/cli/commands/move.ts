import { readConfig } from '../../config/config.ts';
import { serverSettings } from '../../config/settings.ts';
import { UsageError } from '../../config/usage-error.ts';
import { createShutdownStack } from '../../node/shutdown-stack.ts';
import {
  nameOfSystem,
  parseSystemAddress,
  requireSeparate,
  systemForms,
  type SystemAddress,
} from '../../operations/log-copy/system-location.ts';
import { moveSystem, type MovedSystem } from '../../operations/move/move-system.ts';
import { createLogger } from '../../platform/logger.ts';
import { systemRandom } from '../../platform/random.ts';
import { counted } from '../../text/counted.ts';
import type { CommandContext } from '../command.ts';
import { shellWord, startCommand } from '../output/start-command.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';
import { createProgressDisplay } from '../terminal/progress.ts';

export const spec: CommandSpec = {
  name: 'move',
  summary: 'Move the event log, state tables, images and site key between a data directory and a cluster, and verify the result.',
  positionals: [
    { name: 'FROM', description: `the source, which must be stopped: ${systemForms}` },
    { name: 'TO', description: 'the target, in the same format; it must be empty or contain an unused copy of FROM' },
  ],
  settings: ['replicas', 'extension', 'logLevel'],
  environment: [...serverSettings.filter((name) => name !== 'eventStoreDb'), 'media', 'siteKey'],
  settingDescriptions: {
    replicas: "number of replicas of the target's event log, if the target is a cluster (default 3, or 1 on a single NATS server)",
    extension: "the site's extension module, so that its tables are verified too",
    nats: 'comma-separated URLs of the NATS servers for jetstream:SPACE',
    database: "the source's database if it is external, and otherwise an empty database for jetstream:SPACE",
    media: "the source's media store if it is external, and otherwise the store for jetstream:SPACE",
    siteKey: 'the site key, which jetstream:SPACE requires',
    logLevel: 'log level (default warn)',
  },
  notes: [
    'The command checks its settings before it copies anything, and fails rather than skip a part. If it is interrupted, run it again.',
    'Positions, cursors, URLs and sessions stay valid. The source is left in place: delete it once the new system works. It refuses to start, unless you abandon the move with "starling outbound allow".',
  ],
};

export async function run(args: Arguments, { terminal, clock, interrupts }: CommandContext): Promise<number> {
  const config = readConfig(args.flags, undefined, undefined, { logLevel: 'warn' });
  const from = await parseSystemAddress(args.positionals[0]!, config);
  const to = await parseSystemAddress(args.positionals[1]!, config);
  await requireSeparate(from, to);
  if (to.engine === 'cluster' && ![1, 3].includes(config.logReplicas ?? 3))
    throw new UsageError('--replicas: "starling cluster" runs 1 or 3 NATS servers');

  const ports = { clock, random: systemRandom, logger: createLogger(config.logLevel) };
  const display = createProgressDisplay(terminal, clock);
  const stack = createShutdownStack(ports.logger);
  const moved = await moveSystem(from, to, {
    config,
    ports,
    stack,
    operation: { signal: interrupts.signal, report: display.show },
  }).finally(() => {
    display.finish();
    return stack.stop();
  });
  const extension = config.extension === undefined ? '' : ` --extension ${shellWord(config.extension)}`;
  const lines = [
    `Moved ${nameOfSystem(from)} to ${nameOfSystem(to)}, and verified the result:`,
    ...describeParts(moved, to),
    '',
    `Start the new system with ${to.engine === 'jetstream' ? 'the same variables and ' : ''}your other settings:`,
    `  ${startCommand(to)}${extension}`,
    '',
    'Erasure does not reach the source, so delete it once the new system works.',
  ];
  for (const line of lines) terminal.print(line);
  return 0;
}

function describeParts({ commits, rows, images, media, hasReadModels, uncheckedSchemas }: MovedSystem, to: SystemAddress): string[] {
  const notCopied = to.engine === 'jetstream' && media ? 'stay in STARLING_MEDIA, so keep that store' : 'none';
  return [
    `  Event log     ${counted(commits, 'commit')}, all equal`,
    `  State tables  ${rows === undefined ? 'stay in DATABASE_URL, so keep that database' : counted(rows, 'row')}`,
    `  Images        ${images > 0 ? `${counted(images, 'image')} with equal checksums` : notCopied}`,
    `  Read models   ${hasReadModels ? 'the new log produces the same rows' : 'none to compare, because the source has not been started'}`,
    ...uncheckedSchemas.map((schema) => `  Extension     ${schema} was not compared: pass its module as --extension`),
  ];
}
