import { createHash } from 'node:crypto';
import { lstat, mkdir } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

/** Longest path of a Unix socket, in bytes without the closing zero (`sun_path` of the kernel). */
const socketPathBytesMax = process.platform === 'darwin' ? 103 : 107;

/**
 * The folder for a socket that belongs to `directory`: the directory itself, or a private one in the temporary folder where its path is too long.
 * The name of the private one comes from the path, so that other processes find it.
 * @throws {Error} when the private one belongs to another user, who could then pretend to be the listener.
 */
export async function folderForSocket(directory: string, name: string): Promise<string> {
  const absolute = resolve(directory);
  if (Buffer.byteLength(join(absolute, name)) <= socketPathBytesMax) return absolute;
  const folder = join(tmpdir(), `starling-${createHash('sha256').update(absolute).digest('hex').slice(0, 16)}`);
  await mkdir(folder, { mode: 0o700 }).catch((cause: NodeJS.ErrnoException) => {
    if (cause.code !== 'EEXIST')
      throw new Error(
        `${folder}: cannot be created for the sockets of ${absolute} (${cause.code}); set TMPDIR to a folder that can be written`,
        { cause },
      );
  });
  const found = await lstat(folder);
  const mine = process.getuid === undefined || found.uid === process.getuid();
  if (!found.isDirectory() || !mine || (found.mode & 0o077) !== 0) {
    throw new Error(`${folder} is not a private folder of this user: remove it, or set TMPDIR to another place`);
  }
  return folder;
}
