import { ImportFileError } from './text/import-file-error.ts';
import { isRepeatedHeader, type Layout, readRows, checkRepeatedHeader } from './text/layout.ts';
import { isMissing } from '../text/cells.ts';
import { isBlank, type Row } from './text/rows.ts';
import { type FileUser, type Naming, parseUser, invalidUserMessage } from './users.ts';
import { checkMarks, excludedReason, type Excluded, type MarkColumn } from './columns/marks.ts';
import { skippedItem, type OnSkipped } from './skipped.ts';

export interface Follow {
  readonly follower: FileUser;
  readonly followee: FileUser;
}

/** A table of follows, with or without a header. */
export interface FollowsFile {
  readonly path: string;
  readonly layout: Layout;
  readonly columns: FollowColumns;
  readonly naming: Naming;
  readonly marks?: readonly MarkColumn[];
}

/** Column indexes. */
export interface FollowColumns {
  readonly follower: number;
  readonly followee: number;
}

/**
 * Yields batches in file order.
 * @throws {ImportFileError} at the first invalid row.
 */
export async function* readFollows(file: FollowsFile, onSkipped?: OnSkipped): AsyncGenerator<readonly Follow[]> {
  let rowsToSkip = file.layout.rowsAbove;
  for await (const { rows, lineOf } of readRows(file.path, file.layout)) {
    const follows: Follow[] = [];
    for (let at = rowsToSkip; at < rows.length; at++) {
      const found = parseRow(rows[at]!, file);
      if (typeof found === 'string') throw new ImportFileError(file.path, lineOf(at), found);
      if (found && 'excludedBy' in found) onSkipped?.(skippedItem(excludedReason('follows', found.excludedBy), `line ${lineOf(at)}`));
      else if (found !== undefined) follows.push(found);
    }
    rowsToSkip = Math.max(0, rowsToSkip - rows.length);
    yield follows;
  }
}

/** Concatenated files can have comments in the middle. The space distinguishes them from spreadsheet errors such as #REF!. */
const commentPattern = /^[#%](?:\s|$)/;

/** Returns the follow, an error message, or undefined for a row to skip. */
function parseRow(row: Row, { layout: { header }, columns, naming, marks }: FollowsFile): Follow | Excluded | string | undefined {
  const follower = parseUser(row[columns.follower], naming);
  const followee = parseUser(row[columns.followee], naming);
  const isPair = follower !== undefined && followee !== undefined;
  if (!isPair && (isBlank(row) || commentPattern.test(row[0]!))) return undefined;
  // Column names are also valid handles.
  if ((!isPair || naming === 'handles') && isRepeatedHeader(row, header)) return checkRepeatedHeader(row, header!);
  const marked = checkMarks(row, marks);
  if (marked !== undefined) return marked;
  if (!isPair) return invalidUserMessage(row[follower === undefined ? columns.follower : columns.followee], naming);
  const width = header?.length ?? 2;
  const isWider = row.length > width && !isBlank(row.slice(width));
  if (isWider && (header !== undefined || !isEdgeAttributes(row.slice(width), naming)))
    return `expected ${width} cells in this row, but found ${row.length}`;
  if (follower === followee) return `${row[columns.follower]!.trim()} cannot follow themselves`;
  return { follower, followee };
}

/**
 * Recognizes the edge attributes that graph libraries write after the two nodes: `{'weight': 3}`, or numbers. If users are numbered,
 * further numbers are not accepted, because they could be users too.
 */
export function isEdgeAttributes(rest: Row, naming: Naming): boolean {
  return isBlank(rest) || /^\s*\{/.test(rest[0]!) || (naming === 'handles' && rest.every(isNumberOrNone));
}

function isNumberOrNone(cell: string): boolean {
  return isMissing(cell) || !Number.isNaN(Number(cell));
}
