import { readConfig } from '../../config/config.ts';
import { serverSettings } from '../../config/settings.ts';
import { UsageError } from '../../config/usage-error.ts';
import { parseSystemAddress, requireSeparate, systemForms } from '../../operations/log-copy/system-location.ts';
import { parseUntil, untilForms } from '../../operations/recover/point.ts';
import { previewRecovery, recoverSystem, type RecoveryRequest } from '../../operations/recover/recover-system.ts';
import { createLogger } from '../../platform/logger.ts';
import { systemRandom } from '../../platform/random.ts';
import type { CommandContext } from '../command.ts';
import { describeImports, describePoint, findWarnings } from '../output/recovery-summary.ts';
import { commandInDirectory } from '../output/start-command.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';
import { createProgressDisplay } from '../terminal/progress.ts';
import { chooseBackup, isBackupLocation } from '../../operations/backup/find-backups.ts';
import type { UnpackedBackup } from '../../operations/backup/unpack-backup.ts';
import type { SourceAddress } from '../../operations/recover/source.ts';
import { continuousWarnings, reportFirstRetry } from '../output/continuous-backup.ts';

export const spec: CommandSpec = {
  name: 'recover',
  summary: 'Create a new system from a backup or an event log, as it was at an earlier time (point-in-time recovery).',
  positionals: [
    {
      name: 'SOURCE',
      description: `a backup file, the directory or S3 URL of a continuous backup (backup: stands for STARLING_BACKUP_TO), or a running or stopped system: ${systemForms}`,
    },
    { name: 'TO', optional: true, description: 'a new or empty data directory; not needed with --dry-run' },
  ],
  options: {
    until: { placeholder: 'POINT', description: `the last moment to include: ${untilForms}` },
    'undo-restrictions': {
      placeholder: 'WHOSE',
      description:
        'also undo later deletions, edits and restrictions: "all", or a comma-separated list of @USERNAME, CHANNEL_ID, by:@MODERATOR and by:import',
    },
    'dry-run': { description: 'create nothing, but show what would be undone, and the point before each recent import' },
  },
  settings: ['logLevel'],
  environment: [...serverSettings.filter((name) => name !== 'eventStoreDb'), 'media', 'siteKey', 'backupTo'],
  settingDescriptions: {
    nats: 'comma-separated URLs of the NATS servers for jetstream:SPACE',
    database: "the source's database, if it is external",
    media: "the source's media store, if it is external",
    siteKey: "the source's site key, if it is not in its data directory",
    backupTo: 'the continuous backup that the source backup: stands for',
    logLevel: 'log level (default warn)',
  },
  notes: [
    'The source is only read. The new system lacks what was added after the point, and whatever an import or a migration deleted or edited since then is back.',
    'What people took back stays: deletions, edits, changed passwords and login methods, ended sessions, suspensions, blocks and other restrictions. The command lists them. The stricter site settings stay too, and scheduled posts that were changed or are overdue wait for their authors.',
    'The new system sends no email, Web Push notifications or webhooks, and does not federate, until you run "starling outbound allow". Its event log has a new id, as after a restore.',
    'If the command is interrupted, run it again. To recover into a cluster, recover into a directory, and then use "starling move".',
  ],
};

export async function run(
  { positionals, text, switches, flags }: Arguments,
  { terminal, clock, interrupts }: CommandContext,
): Promise<number> {
  const config = readConfig(flags, undefined, undefined, { logLevel: 'warn' });
  const options = { clock, signal: interrupts.signal, onRetry: reportFirstRetry(terminal), backupTo: config.backupTo };
  const from: SourceAddress = (await isBackupLocation(positionals[0]!))
    ? { engine: 'backup', backup: await chooseBackup(positionals[0]!, options) }
    : await parseSystemAddress(positionals[0]!, config);
  const until = parseUntil(text['until'] ?? 'end', clock.now());
  const whose = text['undo-restrictions'];
  const request: RecoveryRequest = {
    until,
    undoRestrictions: whose === 'all' ? whose : (whose?.split(',').map((name) => name.trim()) ?? []),
  };
  const display = createProgressDisplay(terminal, clock);
  const ports = { clock, random: systemRandom, logger: createLogger(config.logLevel) };
  let backup: UnpackedBackup | undefined;
  const onUnpacked = (unpacked: UnpackedBackup) => void (backup = unpacked);
  const context = { config, ports, onUnpacked, operation: { signal: interrupts.signal, report: display.show } };

  if (switches.has('dry-run')) {
    const preview = await previewRecovery(from, request, context).finally(display.finish);
    for (const line of [...describePoint(preview), ...continuousWarnings(backup), ...findWarnings(preview), ...describeImports(preview)])
      terminal.print(line);
    return backup?.continuous?.lostCommits ? 1 : 0;
  }

  if (positionals[1] === undefined || text['until'] === undefined)
    throw new UsageError('a recovery needs TO and --until. To find the point first, use --dry-run');
  const to = await parseSystemAddress(positionals[1], config);
  if (to.engine !== 'lmdb') throw new UsageError('TO must be a new data directory: recover into one, and then use "starling move"');
  if (from.engine !== 'backup') await requireSeparate(from, to);
  const recovered = await recoverSystem(from, to.directory, request, context).finally(display.finish);
  const lines = [
    ...describePoint(recovered),
    ...continuousWarnings(backup),
    ...findWarnings(recovered, to.directory),
    '',
    'Start the recovered system, with another --port if the original is running:',
    `  ${commandInDirectory('start', to.directory)}`,
    'It sends no email, Web Push notifications or webhooks, and does not federate, until you run:',
    `  ${commandInDirectory('outbound allow', to.directory)}`,
    recovered.original
      ? 'Stop the original before that. If anything has been deleted or restricted there in the meantime, the command asks you to recover again.'
      : 'The original was not found on this machine. If it is still running, stop it and recover again before that, or its later deletions and restrictions are lost.',
  ];
  for (const line of lines) terminal.print(line);
  return backup?.continuous?.lostCommits ? 1 : 0;
}
