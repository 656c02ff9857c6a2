import { parseBoolean } from '../../text/cells.ts';
import { isExcludingFlag, isStatusName } from '../../text/row-marks.ts';
import { isFilled } from '../post-details.ts';
import type { InputFile } from '../text/input-file.ts';
import { type Layout, readRows } from '../text/layout.ts';
import type { ChosenValues } from './chosen-values.ts';
import { type DateOrder, detectDateOrder, isPublicationDateName } from './publication-dates.ts';

/** What a whole column shows about the meaning of its cells. An empty status or flag is ordinary only if no other row says "published" or "false". */
export type Convention = DateOrder | 'states-published';

/**
 * Returns the convention of each column that follows exactly one, by the column's name.
 * @throws {ImportFileError}
 */
export async function readConventions(
  path: InputFile,
  layout: Layout,
  { signal, chosenValues }: { readonly signal: AbortSignal; readonly chosenValues?: ChosenValues },
): Promise<Map<string, Convention>> {
  const columns = (layout.header ?? []).flatMap((name, at) => {
    const detectPublished = (cell: string): Convention | undefined =>
      publishedStatus.test(cell.trim()) || (isFilled(cell) && chosenValues?.isKept(name, cell)) ? 'states-published' : undefined;
    const detect = isStatusName(name)
      ? detectPublished
      : isPublicationDateName(name)
        ? detectDateOrder
        : isExcludingFlag(name)
          ? detectFalse
          : undefined;
    return detect ? { name: name.trim(), at, detect, found: new Set<Convention>() } : [];
  });
  if (columns.length === 0) return new Map();
  for await (const { rows } of readRows(path, layout)) {
    signal.throwIfAborted();
    for (const { at, detect, found } of columns) for (const each of rows.flatMap((row) => detect(row[at] ?? '') ?? [])) found.add(each);
  }
  return new Map(columns.filter(({ found }) => found.size === 1).map(({ name, found }) => [name, [...found][0]!]));
}

const publishedStatus = /^(?:public|publish(?:ed)?|posted|live|online|visible|active|approved|accepted|confirmed)$/i;

const detectFalse = (cell: string): Convention | undefined =>
  isFilled(cell) && parseBoolean(cell) === false ? 'states-published' : undefined;
