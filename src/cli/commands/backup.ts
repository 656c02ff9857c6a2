import { resolve } from 'node:path';
import { existingSystem } from '../command.ts';
import type { CommandContext } from '../command.ts';
import type { Arguments, CommandSpec } from '../terminal/arguments.ts';
import { counted } from '../../text/counted.ts';
import { backupJob, requireSessions } from '../../operations/backup/job.ts';

export const spec: CommandSpec = {
  name: 'backup',
  summary:
    'Write a consistent copy of the event log, the tables outside it, the pictures and the site key into one file, while Starling runs or not.',
  positionals: [{ name: 'FILE', description: 'where to; a .tar.gz that only its owner can read' }],
  options: { force: { description: 'replace FILE when it exists' }, 'without-media': { description: 'leave out the files of pictures' } },
  settings: ['data', 'logLevel'],
  environment: ['database', 'media', 'siteKey'],
  meanings: {
    database: 'the PostgreSQL that has the tables, where it is not the embedded one; needed while nothing runs',
    media: 'where the pictures are, if not in the data directory; needed while nothing runs',
  },
  notes: [
    'The first start after a restore rebuilds the read models from the log. docs/reference/data.md lists the tables that a backup includes.',
    'The command refuses to begin if the backup would not fit, or would nearly fill the disk of the data directory.',
    'A log on servers is backed up with the tools of its servers: docs/running/installation.md shows how.',
  ],
};

export async function run(given: Arguments, context: CommandContext): Promise<number> {
  const file = resolve(given.positionals[0]!);
  const system = { ...(await existingSystem(given)), beforeOwnNode: requireSessions };
  // A running Starling of an older version would refuse the argument.
  const withoutMedia = given.switches.has('without-media') && { withoutMedia: true };
  const { commits, sessions, pictures, lacking } = await context.doJob(
    backupJob,
    { file, force: given.switches.has('force'), ...withoutMedia },
    system,
  );
  context.terminal.print(
    `Saved ${counted(commits, 'commit')}${pictures ? `, ${counted(pictures, 'picture')}` : ''} and ${counted(sessions, 'session')} to ${file}.`,
  );
  if (lacking) context.terminal.print(`The store lacks ${counted(lacking, 'picture')}: see "starling verify --media".`);
  return 0;
}
