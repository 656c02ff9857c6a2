import { limits } from '../../../config/limits.ts';
import { ImportFileError } from './import-file-error.ts';
import { readText } from './lines.ts';

/** A cell as spreadsheets save it: in quotation marks, and each one inside of it written twice. */
const cell = /^"(?:[^"]|"")*"$/;

/**
 * Is a file of one column a table, whose quotation marks do not belong to the texts? Looks until one line says no: in a table none has a
 * quotation mark in its midst. @throws {ImportFileError} when neither the marks nor the name of the file tell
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
      // The text may go on in the next line.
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
    'the post stands in quotation marks: say --posts-format table if a spreadsheet put them there, or --posts-format lines if they belong to the post',
  );
}
