import { limits } from '../../config/limits.ts';
import { UsageError } from '../../config/usage-error.ts';
import { eraseOperation, previewErasureOperation, scheduleErasureOperation } from '../../operations/erase/operations.ts';
import { formatPeriod, parsePeriod } from '../../text/period.ts';
import { adminOperationTarget, jsonOption, printResult, systemSettings, type CommandContext, type OperationTarget } from '../command.ts';
import { describeErasure, describePreview, describeSchedule } from '../output/erasure.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';
import { requireDatabase } from '../../operations/backup/require-database.ts';

export const spec: CommandSpec = {
  name: 'erase',
  summary:
    'Permanently erase deleted content from the event log, the snapshots, PostgreSQL and the media store, while the site keeps running.',
  options: {
    'dry-run': { description: 'show what would be erased and what would be kept, and change nothing' },
    grace: {
      placeholder: 'PERIOD',
      description:
        'keep what was deleted within this period, such as 12h or 3d. Use 0 for an urgent request (default: 1d, or the value saved with --every)',
    },
    every: {
      placeholder: 'PERIOD',
      description: 'instead of erasing now, set the schedule: a period such as 7d, or "never". New systems erase every 7 days',
    },
    ...jsonOption,
  },
  settings: [...systemSettings.settings, 'extension'],
  environment: [...systemSettings.environment, 'media', 'natsSyncInterval'],
  notes: [
    'The command writes a redacted copy of the log, and switches to it only if the copy gives the same live data. It needs space for a second copy of the log and the read models. If it is interrupted, run it again.',
    'A removed post is kept for as long as it can be restored. To erase one earlier, first run "starling post delete URL".',
    'Content that an open report or a possible appeal needs is always kept, and is listed. Backups are not changed. See docs/running/erasure.md.',
  ],
};

export async function run(args: Arguments, context: CommandContext): Promise<number> {
  const { grace, every } = args.text;
  const graceMs = grace === undefined ? undefined : periodOption('grace', grace, 0, '0');
  const findTarget = async (): Promise<OperationTarget> => ({
    ...(await adminOperationTarget(args)),
    beforeTemporaryNode: (config) => requireDatabase(config, 'its files cannot be erased'),
  });
  const isDryRun = args.switches.has('dry-run');
  if (every !== undefined) {
    if (isDryRun) throw new UsageError('--every and --dry-run cannot be used together');
    const intervalMs = every === 'never' ? undefined : periodOption('every', every, limits.erasureIntervalMsMin, '"never"');
    const status = await context.doOperation(scheduleErasureOperation, { intervalMs, graceMs }, await findTarget());
    return printResult(args, context, status, `Erasure schedule: ${describeSchedule(status)}.`);
  }
  const target = await findTarget();
  if (isDryRun) {
    const preview = await context.doOperation(previewErasureOperation, { graceMs }, target);
    return printResult(args, context, preview, describePreview(preview).join('\n'));
  }
  const report = await context.doOperation(eraseOperation, { graceMs }, target);
  return printResult(args, context, report, describeErasure(report).join('\n'));
}

function periodOption(name: string, text: string, minMs: number, alternative: string): number {
  const ms = parsePeriod(text);
  if (ms !== undefined && ms >= minMs && ms <= limits.erasurePeriodMsMax) return ms;
  throw new UsageError(
    `--${name} must be ${alternative} or a period such as 12h, 7d or 2w, up to ${formatPeriod(limits.erasurePeriodMsMax)}, not ${JSON.stringify(text)}`,
  );
}
