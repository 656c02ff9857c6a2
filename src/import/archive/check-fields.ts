import { accountFor, checkMarks, excludedReason, type MarkColumn } from '../columns/marks.ts';
import { ImportFileError } from '../text/import-file-error.ts';
import type { InputFile } from '../text/input-file.ts';
import type { JsonRecord } from '../text/records.ts';
import { skipReasons } from './archived-post.ts';
import type { ReadContext } from './reading.ts';

/**
 * Applies the rules for a table's columns to the fields of a post in an archive. Returns the reason for skipping the post, if there is one.
 * @param known The fields that the caller reads, or that merely repeat those.
 * @throws {ImportFileError}
 */
export function checkFields(record: JsonRecord, known: ReadonlySet<string>, file: InputFile, reading: ReadContext): string | undefined {
  const columns: MarkColumn[] = [];
  const row: string[] = [];
  for (const [name, value] of Object.entries(record)) {
    if (known.has(name) || value === null) continue;
    // An archive cannot be corrected, so a post in a channel or group is skipped and does not stop the import.
    const mark = accountFor(name, file, { ...reading, ifAddressed: 'skip' });
    if (mark) columns.push({ name, mark, at: row.push(toCell(value)) - 1 });
  }
  const found = checkMarks(row, columns);
  if (typeof found === 'string' && reading.skipsUnclear) return skipReasons.direct;
  if (typeof found === 'string') throw new ImportFileError(file, undefined, found.replace('this row', 'a post'));
  return found && excludedReason('posts', found.excludedBy);
}

/** An empty list says as little as an empty cell. */
const toCell = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value).replace(/^\[\]$/, ''));
