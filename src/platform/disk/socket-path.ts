import { createHash } from 'node:crypto';
import { lstat, mkdir } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

/** The maximum length of a Unix socket path (the kernel's `sun_path`), in bytes and excluding the terminating NUL. */
const socketPathBytesMax = process.platform === 'darwin' ? 103 : 107;

export const controlSocketName = 'control.sock';

export const fitsSocketPath = (path: string): boolean => Buffer.byteLength(path) <= socketPathBytesMax;

/**
 * Returns the folder in which to create a socket for `directory`. This is the directory itself or, if that path would be too long, a
 * private temporary folder. The temporary folder's name is derived from the path, so that other processes can find it.
 * @throws {Error} if the temporary folder is not private to this user, because another user could then impersonate the listener.
 */
export async function folderForSocket(directory: string, name: string): Promise<string> {
  const absolute = resolve(directory);
  if (fitsSocketPath(join(absolute, name))) return absolute;
  const folder = join(tmpdir(), `starling-${createHash('sha256').update(absolute).digest('hex').slice(0, 16)}`);
  await mkdir(folder, { mode: 0o700 }).catch((cause: NodeJS.ErrnoException) => {
    if (cause.code !== 'EEXIST')
      throw new Error(`cannot create ${folder} for the sockets of ${absolute} (${cause.code}): set TMPDIR to a writable folder`, { cause });
  });
  const found = await lstat(folder);
  const isOwned = process.getuid === undefined || found.uid === process.getuid();
  if (!found.isDirectory() || !isOwned || (found.mode & 0o077) !== 0) {
    throw new Error(`${folder} is not a private folder owned by this user: remove it, or set TMPDIR to a different folder`);
  }
  return folder;
}
