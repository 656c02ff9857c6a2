import type { InputFile } from '../text/input-file.ts';

/** A folder on disk or inside a ZIP. It keeps no file open, so it need not be closed. */
export interface Folder {
  readonly path: string;
  /** The files and folders directly inside it. */
  readonly names: readonly string[];
  /** Undefined if the folder has no such file. */
  file(name: string): InputFile | undefined;
  /** Undefined if the folder has no such subfolder. */
  subfolder(name: string): Promise<Folder | undefined>;
  /**
   * Resolves the relative path of a post's image. Paths outside the folder are rejected.
   * @throws {MediaError}
   */
  findImage(name: string): Promise<InputFile>;
}

/** Recognizes what macOS and Windows add to folders and ZIP files. */
export function isSystemFile(name: string): boolean {
  return /^(?:__MACOSX|\._.*|\.DS_Store|Thumbs\.db|desktop\.ini)$/.test(name);
}
