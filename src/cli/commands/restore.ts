import type { CommandSpec, Arguments } from '../terminal/arguments.ts';
import { nameOfStore, type StoreAddress } from '../../config/addresses/media-store.ts';
import { readConfig, type Config } from '../../config/config.ts';
import { restoreBackup } from '../../operations/backup/restore.ts';
import { counted } from '../../text/counted.ts';
import type { CommandContext } from '../command.ts';
import { restoreWarnings } from '../output/recovery-summary.ts';
import { serverSettings } from '../../config/settings.ts';
import type { UnpackedBackup } from '../../operations/backup/unpack-backup.ts';
import { createLogger } from '../../platform/logger.ts';
import { systemRandom } from '../../platform/random.ts';
import { newPositionsWarning, restoredDamageWarnings, siteKeyProblems } from '../output/backup-warnings.ts';
import { createProgressDisplay } from '../terminal/progress.ts';
import type { Terminal } from '../terminal/terminal.ts';
import { chooseBackup, configuredBackup, type Backup } from '../../operations/backup/find-backups.ts';
import { continuousWarnings, reportFirstRetry } from '../output/continuous-backup.ts';

export const spec: CommandSpec = {
  name: 'restore',
  summary: 'Restore a backup into a new or empty data directory, or into an empty cluster. Existing data is never overwritten.',
  positionals: [
    {
      name: 'BACKUP',
      optional: true,
      description: 'a file created by "starling backup", or the directory or S3 URL of a continuous backup (default: STARLING_BACKUP_TO)',
    },
  ],
  options: { 'without-read-models': { description: 'ignore the snapshot of the read models, and rebuild them from the event log' } },
  settings: ['data', 'log', 'replicas', 'space', 'extension', 'logLevel'],
  environment: [...serverSettings, 'media', 'siteKey', 'backupTo'],
  settingDescriptions: {
    data: 'the data directory to restore into (default ./data); this flag takes precedence over STARLING_LOG',
    log: 'jetstream or eventstoredb, to restore into a cluster (default lmdb)',
    extension: "a cluster's extension module, so that the snapshot of its tables is loaded",
    database: 'the empty database of a cluster',
    siteKey: 'the site key of a cluster; it must be the same as in the backup',
    backupTo: 'the continuous backup to restore if you name no other',
    logLevel: 'log level (default warn)',
    media: 'the media store to restore the images to (default: media in the data directory; none in a cluster)',
  },
  notes: [
    'If several servers have written to a location, the command lists their folders. Add one to the path, or give backup:FOLDER for a folder in STARLING_BACKUP_TO. If a file of commits is damaged, it restores everything before that file, and exits with 1.',
    'To restore into a cluster, stop all its nodes, and run the command with the settings of its gateways. It unpacks the backup in TMPDIR, and loads the snapshot of the read models itself. No node starts on a log whose restore has not finished.',
    'The restored system sends email, Web Push notifications and webhooks as soon as it starts, and federates if you start it with --federation. To test a backup, or to restore it only up to a certain time, use "starling recover".',
    'Scheduled posts that are overdue at the first start are not published, and wait for their authors. New posts never get the URLs of lost ones.',
    'If a restore is interrupted, run it again. On a single server, the next start loads the snapshot of the read models, or rebuilds them from the event log if it is missing, damaged or from another version. /readyz returns 503 until they have caught up.',
    "The restored event log gets a new id. Starling rejects positions and cursors from before the restore, because they could refer to events that were lost. It also rejects a DATABASE_URL that contains the old log's read models: use a different database, or drop the schemas that the error message lists.",
  ],
};

export async function run(args: Arguments, context: CommandContext): Promise<number> {
  const config = readConfig(args.flags, undefined, undefined, { logLevel: 'warn' });
  const withoutReadModels = args.switches.has('without-read-models');
  // STARLING_DATA does not choose the target, because the nodes of a cluster may have that setting too.
  const isDirectory = config.logEngine === 'lmdb' || (args.flags.data !== undefined && args.flags.log === undefined);
  const { terminal, clock, interrupts } = context;
  const backup = await chooseBackup(args.positionals[0] ?? configuredBackup, {
    clock,
    signal: interrupts.signal,
    onRetry: reportFirstRetry(terminal),
    backupTo: config.backupTo,
  });
  const restored = await (isDirectory ? restoreToDirectory : restoreToCluster)({ backup, config, withoutReadModels }, context);
  for (const warning of [...restoredDamageWarnings(restored.manifest), ...continuousWarnings(restored)]) terminal.notice(warning);
  return restored.continuous?.lostCommits ? 1 : 0;
}

interface Request {
  readonly backup: Backup;
  readonly config: Config;
  readonly withoutReadModels: boolean;
}

async function restoreToDirectory(
  { backup, config, withoutReadModels }: Request,
  { terminal, clock, interrupts }: CommandContext,
): Promise<UnpackedBackup> {
  const display = createProgressDisplay(terminal, clock);
  const operation = { signal: interrupts.signal, report: display.show };
  const restored = await restoreBackup(backup, config, clock, { withoutReadModels, operation }).finally(display.finish);
  const { manifest, dataDirectory, media } = restored;
  printParts(terminal, restored, { target: dataDirectory, media, loads: 'The first start loads' });
  for (const warning of restoreWarnings(manifest.createdAt, dataDirectory)) terminal.notice(warning);
  if (restored.lacksRewind)
    terminal.notice(
      'Warning: the restored log lacks commits. Before you start Starling, run "starling log repair --from BACKUP" with another backup.',
    );
  return restored;
}

async function restoreToCluster(request: Request, { terminal, clock, interrupts }: CommandContext): Promise<UnpackedBackup> {
  const { config } = request;
  const { restoreCluster } = await import('../../operations/backup/restore-cluster.ts');
  const display = createProgressDisplay(terminal, clock);
  const ports = { clock, random: systemRandom, logger: createLogger(config.logLevel) };
  const operation = { signal: interrupts.signal, report: display.show };
  const restored = await restoreCluster({ ...request, ports, operation }).finally(display.finish);
  const { manifest, siteKeyProblem, hasNewPositions } = restored;
  const target = `${config.logEngine}:${config.space ?? 'starling'}`;
  const parts = hasNewPositions ? { ...restored, manifest: { ...manifest, sessions: 0 } } : restored;
  printParts(terminal, parts, { target, media: config.media, loads: 'Loaded' });
  terminal.print('You can now start the nodes with the same settings.');
  if (siteKeyProblem)
    terminal.notice(`Warning: ${siteKeyProblems[siteKeyProblem]}. If the site had a key, give that one to the new gateways.`);
  if (hasNewPositions) terminal.notice(newPositionsWarning);
  for (const warning of restoreWarnings(manifest.createdAt)) terminal.notice(warning);
  return restored;
}

function printParts(
  terminal: Terminal,
  { manifest, snapshots, continuous }: UnpackedBackup,
  { target, media, loads }: { readonly target: string; readonly media: StoreAddress | undefined; readonly loads: string },
): void {
  terminal.print(
    `Restored ${counted(manifest.commits, 'commit')} and ${counted(manifest.sessions, 'session')} from the backup of ${manifest.createdAt} to ${target}.`,
  );
  if (continuous) terminal.print(`The backup is ${continuous.folder}. Its state tables are from ${continuous.stateTablesAt}.`);
  if (manifest.pictures && media) terminal.print(`Restored ${counted(manifest.pictures, 'image')} to ${nameOfStore(media)}.`);
  if (snapshots.usable.size > 0) terminal.print(`${loads} the snapshots of these read models: ${[...snapshots.usable.keys()].join(', ')}.`);
  for (const { name, reason } of snapshots.skipped)
    terminal.notice(
      `Warning: ignored the snapshot of the read model "${name}" (${reason}). The first start rebuilds it from the event log.`,
    );
}
