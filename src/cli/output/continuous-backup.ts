import type { ContinuousDetails } from '../../operations/backup/unpack-file.ts';
import { counted } from '../../text/counted.ts';

export function continuousWarnings(details: ContinuousDetails | undefined): string[] {
  if (details === undefined) return [];
  const { damagedFullBackups, lostCommits, missingImages, predatesErasure } = details;
  return [
    ...damagedFullBackups.map((reason) => `an older full backup was used, because ${reason}.`),
    lostCommits > 0 &&
      `the result lacks the last ${counted(lostCommits, 'commit')} of the backup, because a file in its folder "commits" is missing or damaged. Everything before that file is usable.`,
    missingImages > 0 && `the backup has no sound copy of ${counted(missingImages, 'image')}. Run "starling verify --media" for details.`,
    predatesErasure && 'the full backup has deleted content that was erased later. Run "starling erase --grace 0" to erase it again.',
  ].flatMap((warning) => (warning ? `Warning: ${warning}` : []));
}
