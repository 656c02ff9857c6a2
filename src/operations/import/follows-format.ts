import { type FollowColumns, type FollowsFile, isAboutFollow } from './follows-file.ts';
import { ImportFileError } from './text/import-file-error.ts';
import { columnName, findFirstRow, findHeader, findRecords, isNote, type Layout, withSpaces } from './text/layout.ts';
import { readText } from './text/lines.ts';
import { firstRows, type Row } from './text/rows.ts';
import { type Naming, namingOf, parseUser, quote } from './users.ts';

const followeeNames = ['followee', 'followed', 'follows', 'following'];
/** A column of such a name is the other side of a follow. */
const userNames = ['user', 'username', 'account', 'handle', 'screen', 'person'];
/** They stand in headers that do not say who follows whom, and are nobody's handle. */
const headerWords = new Set([
  ...followeeNames,
  ...userNames,
  ...'follower followers friend from to source target src dst id name'.split(' '),
]);

/** The order of a table without a header. */
const firstFollowsSecond: FollowColumns = { follower: 0, followee: 1 };

/** Learns the form of the file from its beginning. @throws {ImportFileError} */
export async function openFollows(path: string): Promise<FollowsFile> {
  const records = await findRecords(path);
  if (records !== undefined) return tableOf(path, records);
  for await (const { text } of readText(path)) {
    const layout = findHeader(text, (names) => columnsOf(names) !== undefined, withSpaces) ?? findFirstRow(text, isFollow);
    if (layout === undefined) throw noTable(path, text);
    const { header, separator, rowsAbove } = layout;
    if (header === undefined) return { path, layout, columns: firstFollowsSecond, naming: namingIn(layout.first, firstFollowsSecond) };
    const above = firstRows(text, separator).slice(0, rowsAbove - 1);
    const follow = above.findIndex((row) => isFollow(row));
    if (follow >= 0) throw new ImportFileError(path, follow + 1, 'a follow stands above the header: move it below');
    return tableOf(path, layout);
  }
  throw new ImportFileError(path, undefined, 'is empty: rows of follower and followee are wanted');
}

function tableOf(path: string, layout: Layout): FollowsFile {
  const columns = columnsOf(layout.header!.map(columnName));
  if (columns !== undefined) return { path, layout, columns, naming: namingIn(layout.first, columns) };
  throw new ImportFileError(path, undefined, 'this JSON does not say who follows whom: a list of {"follower": …, "followee": …} is wanted');
}

/** By the first row of data. */
function namingIn(row: Row = [], { follower, followee }: FollowColumns): Naming {
  return namingOf(row[follower]) === 'numbers' ? 'numbers' : namingOf(row[followee]);
}

/** Is it a row of a table without a header? Names above numbers are a header that says nothing. */
function isFollow(row: Row, next?: Row): boolean {
  const naming = namingIn(row, firstFollowsSecond);
  const isPair = [row[0], row[1]].every((cell) => parseUser(cell, naming) !== undefined) && isAboutFollow(row.slice(2), naming);
  if (!isPair || row.some((cell) => headerWords.has(columnName(cell)))) return false;
  // Columns that a program has numbered, such as R's V1 and V2, unless the people below are named so too.
  const stem = /^(v|x|node|col|column)_?[01],\1_?[12]$/i.exec(`${row[0]},${row[1]}`)?.[1];
  if (stem !== undefined && next !== undefined && !new RegExp(String.raw`^${stem}_?\d`).test(next[0]!)) return false;
  return next === undefined || (next.length > 1 && namingIn(next, firstFollowsSecond) === naming);
}

function columnsOf(names: readonly string[]): FollowColumns | undefined {
  const follower = names.indexOf('follower');
  const followee = names.findIndex((name) => followeeNames.includes(name));
  const user = names.findIndex((name) => userNames.includes(name));
  if (follower >= 0 && followee >= 0) return { follower, followee };
  if (follower >= 0 && user >= 0) return { follower, followee: user };
  // Not "following" and the like: beside a user they may be numbers of people.
  return user >= 0 && names[followee] === 'followee' ? { follower: user, followee } : undefined;
}

function noTable(path: string, text: string): ImportFileError {
  const lines = text.split('\n');
  const line = Math.max(
    0,
    lines.findIndex((candidate) => !isNote([candidate])),
  );
  const first = lines[line]!;
  if (/^\s*(?:graph\s*\[|(?:strict )?(?:di)?graph\b.*\{|creator\b|\*vertices)/i.test(first) || text.startsWith('%%MatrixMarket'))
    return new ImportFileError(
      path,
      line + 1,
      'a file of a graph program: save its edges as a table (CSV) with the columns "follower" and "followee"',
    );
  const what = `${quote(first)} is neither two users nor a header that says who follows whom: ${cureFor(first)}`;
  return new ImportFileError(path, line + 1, what);
}

function cureFor(line: string): string {
  const separator = withSpaces.find((each) => line.trim().includes(each)) ?? ',';
  const cells = line.trim().split(separator);
  // An edge from "source" to "target" may mean either: that the one follows the other, or that posts go that way.
  const isHeader = cells.some(
    (cell) => headerWords.has(columnName(cell.replaceAll('"', ''))) || parseUser(cell, namingOf(cell)) === undefined,
  );
  if (isHeader || cells.length < 3) return 'name its columns "follower" and "followee"';
  const example = ['follower', 'followee', ...cells.slice(2).map((_, at) => `column${at + 3}`)].join(', ');
  return `write a line above it with a name for each column, separated in the same way, such as ${example} if the first follows the second`;
}
