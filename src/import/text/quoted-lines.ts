import { limits } from '../../config/limits.ts';
import { ImportFileError } from './import-file-error.ts';
import { readText } from './lines.ts';

/** A quoted CSV cell, with inner quotation marks doubled. */
const cell = /^"(?:[^"]|"")*"$/;

/**
 * Returns whether the quotation marks in a one-column file are CSV quoting and not part of the text. One line that is invalid CSV rules
 * that out.
 * @throws {ImportFileError} if neither the quoting nor the file name is conclusive.
 */
export async function isQuoted(path: string, hasTableName: boolean): Promise<boolean> {
  let open = '';
  let firstCell: number | undefined;
  let isCertain = hasTableName;
  for await (const { firstLine, text } of readText(path)) {
    if (open === '' && !text.includes('"')) continue;
    for (const [index, line] of text.split('\n').entries()) {
      if (open === '' && !line.includes('"')) continue;
      const candidate = `${open}${line}`.trim();
      // A cell may continue on the next line.
      const isOpen = candidate.split('"').length % 2 === 0;
      if (isOpen ? candidate.length > limits.postBytesMax : !cell.test(candidate)) return false;
      open = isOpen ? `${candidate}\n` : '';
      firstCell ??= firstLine + index;
      isCertain ||= candidate.slice(1, -1).includes('""');
    }
  }
  if (firstCell === undefined || open !== '') return false;
  if (isCertain) return true;
  throw new ImportFileError(
    path,
    firstCell,
    'the post is in quotation marks: pass --posts-format table if a spreadsheet added them, or --posts-format lines if they are part of the post',
  );
}
