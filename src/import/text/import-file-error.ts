import { type InputFile, pathOf } from './input-file.ts';

/** A file that cannot be imported. The message names the file and, where there is one, the line. */
export class ImportFileError extends Error {
  readonly code = 'IMPORT_FILE';
  override readonly name = 'ImportFileError';
  constructor(file: InputFile, line: number | undefined, message: string, options?: ErrorOptions) {
    super(`${pathOf(file)}${line === undefined ? '' : `:${line}`}: ${message}`, options);
  }
}

/** A file that exceeds a limit on its unpacked size, or on the memory to read it. */
export class ImportLimitError extends ImportFileError {}

/** Converts a known I/O error to an `ImportFileError`. `line` is the first unread line. */
export function toImportError(file: InputFile, line: number, cause: unknown): unknown {
  const { code } = cause as NodeJS.ErrnoException;
  const near = `after about line ${line - 1}`;
  const fileError = (message: string) => new ImportFileError(file, undefined, message, { cause });
  if (code === 'Z_BUF_ERROR') return fileError(`the gzip data ends too soon (${near}): the file may be truncated`);
  if (code?.startsWith('Z_')) return fileError(`the gzip data is damaged (${near})`);
  if (code === 'ENOENT') return fileError('no such file');
  if (code === 'EISDIR') return fileError('is a directory, not a file: pass the file inside it');
  if (code === 'EACCES' || code === 'EPERM') return fileError('permission denied');
  return cause;
}
