/** A file inside a ZIP, which is decompressed each time it is read. */
export interface PackedFile {
  /** For messages, such as `/home/ada/twitter.zip/data/tweets.js`. */
  readonly path: string;
  /** The unpacked size. Reading fails if the content is larger. */
  readonly bytes: number;
  /** @throws {ImportFileError} */
  read(): AsyncIterable<Buffer>;
}

/** The path of a file on disk, or a file inside a ZIP. */
export type InputFile = string | PackedFile;

export function pathOf(file: InputFile): string {
  return typeof file === 'string' ? file : file.path;
}
