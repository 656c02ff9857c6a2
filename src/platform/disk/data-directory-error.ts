/** The data directory cannot be used. The message says why, and what to do. */
export class DataDirectoryError extends Error {
  readonly code = 'DATA_DIRECTORY';
  override readonly name = 'DataDirectoryError';
}

/** By the error codes of the system. */
const reasons: Readonly<Record<string, string>> = {
  EACCES: 'this user may not read and write it: change its owner or mode',
  EPERM: 'this user may not read and write it: change its owner or mode',
  EROFS: 'its file system is read-only',
  ENOENT: 'it cannot be made there',
  ENOTDIR: 'it is not a directory, or a part of its path is not one',
  EEXIST: 'it is not a directory',
  ENOSPC: 'the disk is full: make room on it',
  EDQUOT: 'the quota of this user is used up: make room in it',
  ENAMETOOLONG: 'the path is too long',
  ELOOP: 'its symbolic links form a circle',
};

/** Awaits work on the directory, and explains errors of the system to the operator. Other errors pass through. @throws {DataDirectoryError} */
export async function explained<T>(directory: string, work: Promise<T>): Promise<T> {
  try {
    return await work;
  } catch (cause) {
    const reason = reasons[(cause as NodeJS.ErrnoException).code ?? ''];
    if (reason === undefined) throw cause;
    throw new DataDirectoryError(`the data directory ${directory} cannot be used: ${reason}. Another one is chosen with --data`, { cause });
  }
}
