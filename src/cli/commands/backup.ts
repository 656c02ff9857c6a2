import { resolve } from 'node:path';
import { existingSystem, type CommandContext, type JobTarget } from '../command.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';
import { counted } from '../../text/counted.ts';
import { backupJob } from '../../operations/backup/job.ts';
import { requireDatabase } from '../../operations/backup/require-database.ts';

export const spec: CommandSpec = {
  name: 'backup',
  summary:
    'Back up the event log, state tables, read models, images and site key to one file. The backup is consistent even while Starling is running.',
  positionals: [{ name: 'FILE', description: 'the .tar.gz file to write; only its owner will be able to read it' }],
  options: {
    force: { description: 'overwrite FILE if it exists' },
    'without-media': { description: 'leave out the image files' },
    'without-read-models': { description: 'leave out the read models, for a smaller file that takes longer to restore' },
  },
  settings: ['data', 'logLevel'],
  environment: ['database', 'media', 'siteKey'],
  settingDescriptions: {
    database: 'the external PostgreSQL database, if you use one; required only when Starling is not running',
    media: 'the media store, if it is outside the data directory; required only when Starling is not running',
  },
  notes: [
    'With the snapshot of the read models, the first start after a restore applies only the events that follow it. A read model that cannot be saved is left out with a warning. docs/reference/data.md lists everything that a backup includes.',
    'The command fails before writing anything if the backup would not fit, or would nearly fill the disk that holds the data directory.',
    'To back up a JetStream or EventStoreDB event log, see docs/running/backups.md.',
  ],
};

export async function run(args: Arguments, context: CommandContext): Promise<number> {
  const file = resolve(args.positionals[0]!);
  const system: JobTarget = {
    ...(await existingSystem(args)),
    beforeTemporaryNode: (config) => requireDatabase(config, 'the sessions cannot be backed up'),
  };
  // These arguments are omitted unless they are set, because a running node of an older version would reject them.
  const withoutMedia = args.switches.has('without-media') && { withoutMedia: true };
  const withoutReadModels = args.switches.has('without-read-models') && { withoutReadModels: true };
  const {
    commits,
    sessions,
    pictures,
    lacking,
    unreadable,
    readModels,
    skipped = [],
  } = await context.doJob(backupJob, { file, force: args.switches.has('force'), ...withoutMedia, ...withoutReadModels }, system);
  context.terminal.print(
    `Saved ${counted(commits, 'commit')}${pictures ? `, ${counted(pictures, 'image')}` : ''} and ${counted(sessions, 'session')} to ${file}.`,
  );
  if (readModels) context.terminal.notice(`It includes snapshots of these read models: ${readModels.join(', ')}.`);
  if (lacking)
    context.terminal.print(`The media store is missing ${counted(lacking, 'image')}. Run "starling verify --media" for details.`);
  for (const { name, reason } of skipped)
    context.terminal.notice(`Warning: the read model "${name}" was left out (${reason}). A restore will rebuild it from the event log.`);
  if (unreadable)
    context.terminal.notice(
      `Warning: this version cannot rebuild the read models from the backup (${unreadable}). If another version wrote that commit, restore with that version. Otherwise, keep your older backups and run "starling verify".`,
    );
  return 0;
}
