/** The data directory cannot be used. The message says why, and what to do. */
export class DataDirectoryError extends Error {
  readonly code = 'DATA_DIRECTORY';
  override readonly name = 'DataDirectoryError';
}

const permissionDenied = `permission denied (change its owner or mode, so that user ${process.getuid?.()} can write to it)`;

/** Keyed by system error code. */
const reasons: Readonly<Record<string, string>> = {
  EACCES: permissionDenied,
  EPERM: permissionDenied,
  EROFS: 'its file system is read-only',
  ENOENT: 'it cannot be created at that path',
  ENOTDIR: 'it is not a directory, or one of its parents is not',
  EEXIST: 'it is not a directory',
  ENOSPC: 'the disk is full (free some space)',
  EDQUOT: 'the disk quota is exceeded (free some space)',
  ENAMETOOLONG: 'the path is too long',
  ENOTSUP: 'its file system does not support Unix sockets or hard links',
  ELOOP: 'its symbolic links form a loop',
};

/**
 * Awaits an operation on the directory, and translates known system errors into messages for the operator.
 * @throws {DataDirectoryError}
 */
export async function withDirectoryErrors<T>(directory: string, work: Promise<T>): Promise<T> {
  try {
    return await work;
  } catch (cause) {
    const reason = reasons[(cause as NodeJS.ErrnoException).code ?? ''];
    if (reason === undefined) throw cause;
    throw new DataDirectoryError(`the data directory ${directory} cannot be used: ${reason}. Use --data to choose a different directory`, {
      cause,
    });
  }
}
