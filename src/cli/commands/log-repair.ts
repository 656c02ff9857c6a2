import { rm } from 'node:fs/promises';
import { readConfig } from '../../config/config.ts';
import { repairLog, replayMarkerOf } from '../../operations/log-repair/repair-log.ts';
import { replayOperation } from '../../operations/replay/operations.ts';
import { exists } from '../../platform/disk/exists.ts';
import { createLogger } from '../../platform/logger.ts';
import { systemRandom } from '../../platform/random.ts';
import { systemSettings, type CommandContext } from '../command.ts';
import { describeRepair } from '../output/repair-summary.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';
import { createProgressDisplay } from '../terminal/progress.ts';

export const spec: CommandSpec = {
  name: 'log repair',
  summary: 'Replace the damaged or missing commits of the embedded event log with those of a backup, and rebuild its index.',
  options: {
    from: {
      placeholder: 'BACKUP',
      description:
        "a backup file, or the directory or S3 URL of a continuous backup; separate several with commas (the site's own continuous backup is always tried too)",
    },
    'original-database': {
      placeholder: 'URL',
      description: "for a restored backup of a damaged log that has no read models: the original site's PostgreSQL database",
    },
    'give-up': { description: 'replace the commits that no backup has with placeholders; this cannot be undone' },
    'dry-run': { description: 'change nothing, but show what would be repaired or given up' },
  },
  settings: ['data', 'logLevel'],
  environment: [...systemSettings.environment, 'log', 'backupTo'],
  settingDescriptions: {
    backupTo: "the site's continuous backup, if it is in a bucket; none to go without it",
    logLevel: 'log level (default warn)',
  },
  notes: [
    'Stop Starling first. The log keeps its id, so positions, sessions and the database stay valid. Erased content does not come back.',
    'The damaged log is replaced only after the repaired one has been verified. If the command is interrupted, run it again.',
    'If some commits are in no backup, the command changes nothing, shows what --give-up would do, and exits with 1.',
  ],
};

export async function run({ text, switches, flags }: Arguments, context: CommandContext): Promise<number> {
  const { terminal, clock, interrupts } = context;
  const config = readConfig(flags, undefined, undefined, { logLevel: 'warn' });
  const from = text['from'] === undefined ? [] : await splitLocations(text['from']);
  const request = {
    from,
    isDryRun: switches.has('dry-run'),
    mayGiveUp: switches.has('give-up'),
    originalDatabase: text['original-database'],
  };
  const display = createProgressDisplay(terminal, clock);
  const ports = { clock, random: systemRandom, logger: createLogger(config.logLevel) };
  const operation = { signal: interrupts.signal, report: display.show };
  const report = await repairLog(request, { config, ports, operation }).finally(display.finish);
  for (const line of describeRepair(report)) terminal.print(line);
  if (report.loss && !request.mayGiveUp) {
    terminal.print('Nothing was changed. Try another backup with --from, or add --give-up to accept the loss.');
    return 1;
  }
  if (!report.isRepaired) {
    terminal.print('Nothing was changed. Run the command without --dry-run to repair the log and rebuild its index.');
    return 0;
  }

  const marker = replayMarkerOf(config.dataDirectory);
  if (await exists(marker)) {
    const { omittedSchemas } = await context.doOperation(replayOperation, { force: true }, { config });
    await rm(marker);
    terminal.print('Rebuilt the read models.');
    if (omittedSchemas.length > 0)
      terminal.print('To rebuild the tables of your extension, run "starling replay --force" after the start.');
  }
  terminal.print('The log is repaired and verified, and has a new index. You can start Starling.');
  return 0;
}

/** A path or the secret in a URL may contain a comma itself. */
async function splitLocations(text: string): Promise<string[]> {
  return (await exists(text).catch(() => false)) ? [text] : (text.match(/[\w+]+:\/\/[^@]*@[^,]*|[^,]+/g) ?? []);
}
