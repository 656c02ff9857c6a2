import { resolve } from 'node:path';
import type { CommandSpec, Arguments } from '../terminal/arguments.ts';
import { nameOfStore } from '../../config/addresses/media-store.ts';
import { readConfig } from '../../config/config.ts';
import { restoreBackup } from '../../operations/backup/restore.ts';
import { counted } from '../../text/counted.ts';
import type { CommandContext } from '../command.ts';

export const spec: CommandSpec = {
  name: 'restore',
  summary: 'Make a data directory of a backup. The directory must be empty or not exist; it is never overwritten.',
  positionals: [{ name: 'FILE', description: 'written by starling backup' }],
  settings: ['data', 'logLevel'],
  environment: ['media'],
  meanings: { media: 'where the pictures go, if not into the data directory' },
  notes: [
    'An interrupted restore is run again. The next start builds the read models from the log: until all is there, /readyz answers 503.',
    'The restored log is another log: positions and cursors from before are refused, since they might name what was lost. So is a DATABASE_URL with the read models of the former log: take another database, or drop the schemas that the refusal names.',
  ],
};

export async function run(given: Arguments, { terminal, clock }: CommandContext): Promise<number> {
  const { manifest, dataDirectory, media } = await restoreBackup(resolve(given.positionals[0]!), readConfig(given.flags), clock);
  terminal.print(
    `Restored ${manifest.commits.toLocaleString('en-US')} commits and ${manifest.sessions.toLocaleString('en-US')} sessions of ${manifest.createdAt} to ${dataDirectory}.`,
  );
  if (manifest.pictures) terminal.print(`Restored ${counted(manifest.pictures, 'picture')} to ${nameOfStore(media)}.`);
  return 0;
}
