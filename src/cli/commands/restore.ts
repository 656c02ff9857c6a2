import { resolve } from 'node:path';
import type { CommandSpec, Arguments } from '../terminal/arguments.ts';
import { nameOfStore } from '../../config/addresses/media-store.ts';
import { readConfig } from '../../config/config.ts';
import { restoreBackup } from '../../operations/backup/restore.ts';
import { counted } from '../../text/counted.ts';
import type { CommandContext } from '../command.ts';
import { restoreWarnings } from '../output/recovery-summary.ts';

export const spec: CommandSpec = {
  name: 'restore',
  summary: 'Restore a backup into a new or empty data directory. Existing data is never overwritten.',
  positionals: [{ name: 'FILE', description: 'a file created by "starling backup"' }],
  options: { 'without-read-models': { description: 'ignore the snapshot of the read models, and rebuild them from the event log' } },
  settings: ['data', 'logLevel'],
  environment: ['media'],
  settingDescriptions: {
    logLevel: 'log level (default warn)',
    media: 'the media store to restore the images to (default: media in the data directory)',
  },
  notes: [
    'The restored system sends email, Web Push notifications and webhooks as soon as it starts, and federates if you start it with --federation. To test a backup, or to restore it only up to a certain time, use "starling recover".',
    'Scheduled posts that are overdue at the first start are not published, and wait for their authors. New posts never get the URLs of lost ones.',
    'If a restore is interrupted, run it again. The next start loads the snapshot of the read models, or rebuilds them from the event log if it is missing, damaged or from another version. /readyz returns 503 until they have caught up.',
    "The restored event log gets a new id. Starling rejects positions and cursors from before the restore, because they could refer to events that were lost. It also rejects a DATABASE_URL that contains the old log's read models: use a different database, or drop the schemas that the error message lists.",
  ],
};

export async function run(args: Arguments, { terminal, clock }: CommandContext): Promise<number> {
  const options = { withoutReadModels: args.switches.has('without-read-models') };
  const { manifest, dataDirectory, media, snapshots } = await restoreBackup(
    resolve(args.positionals[0]!),
    readConfig(args.flags, undefined, undefined, { logLevel: 'warn' }),
    clock,
    options,
  );
  terminal.print(
    `Restored ${counted(manifest.commits, 'commit')} and ${counted(manifest.sessions, 'session')} from the backup of ${manifest.createdAt} to ${dataDirectory}.`,
  );
  if (manifest.pictures) terminal.print(`Restored ${counted(manifest.pictures, 'image')} to ${nameOfStore(media)}.`);
  if (snapshots.usable.size > 0)
    terminal.print(`The first start loads the snapshots of these read models: ${[...snapshots.usable.keys()].join(', ')}.`);
  for (const { name, reason } of snapshots.skipped)
    terminal.notice(
      `Warning: ignored the snapshot of the read model "${name}" (${reason}). The first start rebuilds it from the event log.`,
    );
  for (const warning of restoreWarnings(manifest.createdAt, dataDirectory)) terminal.notice(warning);
  return 0;
}
