import { printableReason } from '../../../network/instance/health/describe.ts';

/** Words a failure of the writer for an operator. */
export function explain(error: unknown): string {
  const { code, message, path = 'the folder' } = error as NodeJS.ErrnoException;
  if (code === 'ENOSPC' || code === 'EDQUOT') return 'the disk is full: free some space, or lower STARLING_BACKUP_DAYS';
  if (code === 'EACCES') return `the user that Starling runs as has no permission for ${path}`;
  if (code === 'EEXIST') return `${path} may be a link to a folder that does not exist: create that, or mount its disk`;
  if (code === 'EROFS') return 'the folder is read-only: under systemd, add it to ReadWritePaths';
  return printableReason(message);
}
