import { resolve } from 'node:path';
import { existingSystem, type CommandContext } from '../command.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';
import { counted } from '../../text/counted.ts';
import { backupOperation } from '../../operations/backup/operation.ts';
import { OperationFailed } from '../../operations/runtime/operation-failed.ts';
import { requireDatabase } from '../../operations/backup/require-database.ts';
import type { CreatedBackup } from '../../operations/backup/create-backup.ts';
import { ConfigError, type Config } from '../../config/config.ts';
import { serverSettings } from '../../config/settings.ts';
import { endsWithContainer } from '../../platform/disk/container-files.ts';
import { createLogger } from '../../platform/logger.ts';
import { systemRandom } from '../../platform/random.ts';
import { newPositionsWarning, siteKeyProblems } from '../output/backup-warnings.ts';
import { createProgressDisplay } from '../terminal/progress.ts';
import { describeDamage } from '../../network/instance/damage/describe.ts';

export const spec: CommandSpec = {
  name: 'backup',
  summary:
    'Back up the event log, state tables, read models, images and site key to one file. The backup is consistent even while Starling is running.',
  positionals: [{ name: 'FILE', description: 'the .tar.gz file to write; only its owner will be able to read it' }],
  options: {
    force: { description: 'overwrite FILE if it exists; a backup of damaged data goes beside it instead, with ".damaged" in its name' },
    'require-running': {
      description: 'fail if the server is not running, instead of starting a temporary one; use it for scheduled backups',
    },
    'without-media': { description: 'leave out the image files' },
    'without-read-models': { description: 'leave out the read models, for a smaller file that takes longer to restore' },
  },
  settings: ['data', 'log', 'space', 'extension', 'logLevel'],
  environment: [...serverSettings, 'media', 'siteKey'],
  settingDescriptions: {
    data: 'data directory (default ./data); not needed for a cluster',
    extension: "a cluster's extension module, so that the backup includes a snapshot of its tables",
    database: 'the external PostgreSQL database, if you use one; a single server requires it only when it is not running',
    media: 'the media store, if it is outside the data directory; a single server requires it only when it is not running',
  },
  notes: [
    'With the snapshot of the read models, the first start after a restore applies only the events that follow it. A read model that cannot be saved is left out with a warning. docs/reference/data.md lists everything that a backup includes.',
    'If the event log, the database or an image is damaged, the command still writes the backup, names the damage and exits with code 1. Delete older backups only after an exit code of 0.',
    'The command fails before writing anything if the backup would not fit, or would nearly fill the disk that holds the data directory.',
    "To back up a cluster, run the command on any machine with the settings of the cluster's gateways. The file is the same as for a single server, and contains every write that was acknowledged before the command began.",
  ],
};

export async function run(args: Arguments, context: CommandContext): Promise<number> {
  const file = resolve(args.positionals[0]!);
  const { commits, sessions, pictures, lacking, unreadable, readModels, skipped = [], ...saved } = await backUp(file, args, context);
  context.terminal.print(
    `Saved ${counted(commits, 'commit')}${pictures ? `, ${counted(pictures, 'image')}` : ''} and ${counted(sessions, 'session')} to ${saved.savedAs ?? file}.`,
  );
  if (await endsWithContainer(file))
    context.terminal.notice('Warning: the file is not on a volume, so copy it elsewhere before this container is removed.');
  if (readModels) context.terminal.notice(`It includes snapshots of these read models: ${readModels.join(', ')}.`);
  if (lacking)
    context.terminal.print(`The media store is missing ${counted(lacking, 'image')}. Run "starling verify --media" for details.`);
  for (const { name, reason } of skipped)
    context.terminal.notice(`Warning: the read model "${name}" was left out (${reason}). A restore will rebuild it from the event log.`);
  if (unreadable && !saved.damage?.some(({ part }) => part === 'log'))
    context.terminal.notice(
      `Warning: this version cannot rebuild the read models from the backup (${unreadable}). If another version wrote that commit, restore with that version. Otherwise, keep your older backups and run "starling verify".`,
    );
  if (saved.siteKeyProblem)
    context.terminal.notice(
      `Warning: the backup has no site key, because ${siteKeyProblems[saved.siteKeyProblem]}. If the gateways have a key, back up again with theirs.`,
    );
  if (saved.hasNewPositions) context.terminal.notice(newPositionsWarning);
  if (!saved.damage) return 0;
  for (const sentence of describeDamage(saved.damage)) context.terminal.notice(`${context.terminal.red('starling:')} ${sentence}`);
  if (saved.savedAs) context.terminal.notice(`${file} was not replaced.`);
  context.terminal.notice('This backup is NOT SOUND. Keep your older backups until the damage is repaired.');
  return 1;
}

async function backUp(file: string, args: Arguments, { doOperation, terminal, clock, interrupts }: CommandContext): Promise<CreatedBackup> {
  const { config } = await existingSystem(args);
  const [force, withoutMedia] = [args.switches.has('force'), args.switches.has('without-media')];
  const withoutReadModels = args.switches.has('without-read-models');
  const { databaseUrl } = config;
  if (config.logEngine === 'lmdb' || databaseUrl === undefined) {
    const beforeTemporaryNode = args.switches.has('require-running') ? refuseTemporaryNode : checkTemporaryNode;
    return doOperation(backupOperation, { file, force, withoutMedia, withoutReadModels }, { config, beforeTemporaryNode });
  }
  const { backUpCluster } = await import('../../operations/backup/back-up-cluster.ts');
  const display = createProgressDisplay(terminal, clock);
  const ports = { clock, random: systemRandom, logger: createLogger(config.logLevel) };
  const operation = { signal: interrupts.signal, report: display.show };
  return backUpCluster({ ...config, databaseUrl }, { file, force, withoutMedia, withoutReadModels }, ports, operation).finally(
    display.finish,
  );
}

/** A server that a sandbox hides would share its files with the temporary one, and a server that is about to start would find them locked. */
async function refuseTemporaryNode({ dataDirectory }: Config): Promise<void> {
  throw new OperationFailed(
    'NOT_RUNNING',
    `no running Starling was found on ${dataDirectory}: start it, or back up a stopped site without --require-running`,
  );
}

async function checkTemporaryNode(config: Config): Promise<void> {
  if (config.logEngine !== 'lmdb')
    throw new ConfigError(
      "DATABASE_URL: set it to the cluster's database or, if Starling uses the embedded PostgreSQL, start Starling first",
    );
  await requireDatabase(config, 'the sessions cannot be backed up');
}
