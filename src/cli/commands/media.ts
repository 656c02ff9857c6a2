import { parseBackupLocation } from '../../operations/backup/find-backups.ts';
import { repairMediaOperation } from '../../operations/media-repair/operation.ts';
import { requireDatabase } from '../../operations/backup/require-database.ts';
import type { Config } from '../../config/config.ts';
import { counted } from '../../text/counted.ts';
import { existingSystem, systemSettings, type CommandGroup, type CommandModule } from '../command.ts';

const repair: CommandModule = {
  spec: {
    ...systemSettings,
    name: 'media repair',
    summary: 'Check the media files that are in use, and replace missing and damaged ones with their copies from a backup.',
    options: {
      from: {
        placeholder: 'BACKUP',
        description: "a backup file, or the directory or S3 URL of a continuous backup (default: the site's own)",
      },
      'give-up': { description: 'stop reporting the files that could not be repaired, so that backups succeed again' },
    },
    environment: [...systemSettings.environment, 'media', 'backupTo'],
    notes: [
      'Starling can keep running. The command takes only files that match the checksums of current uploads, so it never brings back deleted or erased media. It exits with code 1 if damage remains.',
      '--give-up deletes nothing. A later repair still restores such a file if its backup has a sound copy.',
    ],
  },
  async run(args, { doOperation, terminal }) {
    const { config } = await existingSystem(args, { logLevel: 'warn' });
    const location = args.text['from'];
    const from = location === undefined ? config.backupTo : parseBackupLocation(location, config);
    const giveUp = args.switches.has('give-up');
    // A running server has its own value of the setting.
    const options = { from, giveUp, isBackupLost: !from && config.stated.includes('backupTo') };
    const { checked, repaired, givenUp, remaining, unread } = await doOperation(repairMediaOperation, options, {
      config,
      beforeTemporaryNode,
    });
    for (const key of repaired) terminal.print(`repaired: ${key}`);
    for (const key of givenUp) terminal.print(`given up: ${key}`);
    for (const { reason } of remaining) terminal.print(`DAMAGED: ${reason}`);
    terminal.print(`Checked ${counted(checked, 'file')}, and repaired ${repaired.length}.`);
    if (remaining.length === 0) return 0;
    for (const problem of unread) terminal.notice(`Warning: ${problem}`);
    const advice =
      unread.length > 0
        ? 'A file is not given up while a backup that may have it cannot be read. Make that backup available, or name another with --from. If it is lost too, run this command with --give-up, without --from, and with STARLING_BACKUP_TO set to none.'
        : `Name ${from ? 'another' : 'a'} backup with --from. If none has a copy, use --give-up.`;
    terminal.notice(`No sound copy was found for ${counted(remaining.length, 'file')}. ${advice}`);
    return 1;
  },
};

async function beforeTemporaryNode(config: Config): Promise<void> {
  if (config.logEngine === 'lmdb') await requireDatabase(config, 'the media cannot be checked');
}

export const group: CommandGroup = { name: 'media', summary: 'Repair media files from a backup.', actions: { repair } };
