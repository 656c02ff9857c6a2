import { closeSync, fchownSync, openSync, statSync } from 'node:fs';
import { dirname } from 'node:path';

/**
 * Creates an empty file that only its owner can read, unless it exists. Root gives it to the owner of `directory`, so that a command run
 * with sudo does not keep the server from starting.
 */
export function createPrivateFile(path: string, directory = dirname(path)): void {
  let fd: number;
  try {
    fd = openSync(path, 'wx', 0o600);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return;
    throw error;
  }
  try {
    const { uid, gid } = statSync(directory);
    if (process.geteuid?.() === 0) fchownSync(fd, uid, gid);
  } catch {
    // Root cannot change owners in every container, nor on every file system.
  } finally {
    closeSync(fd);
  }
}
