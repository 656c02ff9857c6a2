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
