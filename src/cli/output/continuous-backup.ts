import type { UnpackedBackup } from '../../operations/backup/unpack-file.ts';
import { counted } from '../../text/counted.ts';

export function continuousWarnings(backup: UnpackedBackup | undefined): string[] {
  if (backup?.continuous === undefined) return [];
  const { damagedFullBackups, lostCommits, missingImages, predatesErasure } = backup.continuous;
  return [
    ...damagedFullBackups.map((reason) => `an older full backup was used, because ${reason}.`),
    lostCommits > 0 &&
      `the result lacks the last ${counted(lostCommits, 'commit')} of the backup, because the file in its folder "commits" that follows commit ${backup.manifest.commits} is missing or damaged. Everything before that file is usable.`,
    missingImages > 0 && `the backup has no sound copy of ${counted(missingImages, 'image')}. Run "starling verify --media" for details.`,
    predatesErasure &&
      'this full backup has deleted content that was erased later, although "starling status" reports that erasure. Run "starling erase" to erase it again.',
  ].flatMap((warning) => (warning ? `Warning: ${warning}` : []));
}
