import { ImportFileError } from './text/import-file-error.ts';
import { isHeaderAgain, type Layout, readRows, whyOtherHeader } from './text/layout.ts';
import { isMissing } from './text/missing.ts';
import { isBlank, type Row } from './text/rows.ts';
import { type FileUser, type Naming, parseUser, whyNoUser } from './users.ts';

export interface Follow {
  readonly follower: FileUser;
  readonly followee: FileUser;
}

/** Who follows whom: a table, with or without a header. */
export interface FollowsFile {
  readonly path: string;
  readonly layout: Layout;
  readonly columns: FollowColumns;
  readonly naming: Naming;
}

/** Places of the two sides of a follow in a row. */
export interface FollowColumns {
  readonly follower: number;
  readonly followee: number;
}

/** In batches, in the order of the file. @throws {ImportFileError} at the first row that is not a follow */
export async function* readFollows(file: FollowsFile): AsyncGenerator<readonly Follow[]> {
  let above = file.layout.rowsAbove;
  for await (const { rows, lineOf } of readRows(file.path, file.layout)) {
    const follows: Follow[] = [];
    for (let at = above; at < rows.length; at++) {
      const found = parseRow(rows[at]!, file);
      if (typeof found === 'string') throw new ImportFileError(file.path, lineOf(at), found);
      if (found !== undefined) follows.push(found);
    }
    above = Math.max(0, above - rows.length);
    yield follows;
  }
}

/** Of a file that was put behind another. Without the space it may be an error of a spreadsheet, such as #REF!. */
const note = /^[#%](?:\s|$)/;

/** The follow in a row, what is wrong with it, or undefined where the row has none. */
function parseRow(row: Row, { layout: { header }, columns, naming }: FollowsFile): Follow | string | undefined {
  const follower = parseUser(row[columns.follower], naming);
  const followee = parseUser(row[columns.followee], naming);
  const isPair = follower !== undefined && followee !== undefined;
  if (!isPair && (isBlank(row) || note.test(row[0]!))) return undefined;
  // The words of a header are handles, too.
  if ((!isPair || naming === 'handles') && isHeaderAgain(row, header)) return whyOtherHeader(row, header!);
  if (!isPair) return whyNoUser(row[follower === undefined ? columns.follower : columns.followee], naming);
  const width = header?.length ?? 2;
  const isWider = row.length > width && !isBlank(row.slice(width));
  if (isWider && (header !== undefined || !isAboutFollow(row.slice(width), naming)))
    return `${width} cells are wanted in a row, not ${row.length}`;
  if (follower === followee) return `${row[columns.follower]!.trim()} cannot follow themselves`;
  return { follower, followee };
}

/**
 * What libraries for graphs write behind the two ends of an edge: `{'weight': 3}`, or numbers. Behind numbers of people those may be people as well.
 */
export function isAboutFollow(rest: Row, naming: Naming): boolean {
  return isBlank(rest) || /^\s*\{/.test(rest[0]!) || (naming === 'handles' && rest.every(isNumberOrNone));
}

function isNumberOrNone(cell: string): boolean {
  return isMissing(cell) || !Number.isNaN(Number(cell));
}
