import type { UnpackedBackup } from '../../operations/backup/unpack-file.ts';
import type { LongOperation } from '../../media/store/media-store.ts';
import { counted } from '../../text/counted.ts';
import type { Terminal } from '../terminal/terminal.ts';

/** A bucket that does not answer is retried for minutes, which would look as if the command hung. */
export function reportFirstRetry(terminal: Terminal): LongOperation['onRetry'] {
  let isReported = false;
  return (url, { message }) => {
    if (!isReported) terminal.notice(`A request to ${url} has failed (${message}). Trying again.`);
    isReported = true;
  };
}

export function continuousWarnings(backup: UnpackedBackup | undefined): string[] {
  if (backup?.continuous === undefined) return [];
  const { damagedFullBackups, unreadFiles, lostCommits, missingImages, predatesErasure } = backup.continuous;
  return [
    ...damagedFullBackups.map((reason) => `an older full backup was used, because ${reason}.`),
    ...unreadFiles.map((reason) => `the result lacks a file of the backup, because ${reason}`),
    lostCommits > 0 &&
      `the result lacks the last ${counted(lostCommits, 'commit')} of the backup, because the file in its folder "commits" that follows commit ${backup.manifest.commits} is missing or damaged. Everything before that file is usable.`,
    missingImages > 0 && `the backup has no sound copy of ${counted(missingImages, 'image')}. Run "starling verify --media" for details.`,
    predatesErasure &&
      'this full backup has deleted content that was erased later, although "starling status" reports that erasure. Run "starling erase" to erase it again.',
  ].flatMap((warning) => (warning ? `Warning: ${warning}` : []));
}
