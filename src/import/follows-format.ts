import { type FollowColumns, type FollowsFile, isEdgeAttributes } from './follows-file.ts';
import { ImportFileError } from './text/import-file-error.ts';
import { columnName, findFirstRow, findHeader, findRecords, isCommentOrBlank, type Layout, withSpaces } from './text/layout.ts';
import { readText } from './text/lines.ts';
import { firstRows, type Row } from './text/rows.ts';
import { type Naming, detectNaming, parseUser, quote } from './users.ts';

const followeeNames = ['followee', 'followed', 'follows', 'following'];
/** A column with one of these names is the counterpart of a "follower" or "followee" column. */
const userNames = ['user', 'username', 'account', 'handle', 'screen', 'person'];
/** These words mark a row as a header, even if it does not give the direction of the follows. */
const headerWords = new Set([
  ...followeeNames,
  ...userNames,
  ...'follower followers friend from to source target src dst id name'.split(' '),
]);

/** The column order of a table without a header. */
const firstFollowsSecond: FollowColumns = { follower: 0, followee: 1 };

/**
 * Detects the format from the start of the file.
 * @throws {ImportFileError}
 */
export async function openFollows(path: string): Promise<FollowsFile> {
  const records = await findRecords(path);
  if (records !== undefined) return toFollowsFile(path, records);
  for await (const { text } of readText(path)) {
    const layout = findHeader(text, (names) => findFollowColumns(names) !== undefined, withSpaces) ?? findFirstRow(text, isFollow);
    if (layout === undefined) throw unrecognizedFormatError(path, text);
    const { header, separator, rowsAbove } = layout;
    if (header === undefined)
      return { path, layout, columns: firstFollowsSecond, naming: detectRowNaming(layout.first, firstFollowsSecond) };
    const above = firstRows(text, separator).slice(0, rowsAbove - 1);
    const follow = above.findIndex((row) => isFollow(row));
    if (follow >= 0) throw new ImportFileError(path, follow + 1, 'a follow appears above the header: move it below');
    return toFollowsFile(path, layout);
  }
  throw new ImportFileError(path, undefined, 'is empty: expected rows with a follower and a followee');
}

function toFollowsFile(path: string, layout: Layout): FollowsFile {
  const columns = findFollowColumns(layout.header!.map(columnName));
  if (columns !== undefined) return { path, layout, columns, naming: detectRowNaming(layout.first, columns) };
  throw new ImportFileError(path, undefined, 'this JSON does not say who follows whom: expected a list of {"follower": …, "followee": …}');
}

/** Detects from the first data row whether users are numbers or handles. */
function detectRowNaming(row: Row = [], { follower, followee }: FollowColumns): Naming {
  return detectNaming(row[follower]) === 'numbers' ? 'numbers' : detectNaming(row[followee]);
}

/** Returns whether this is a data row of a headerless table. A row of names followed by a row of numbers is an unrecognized header. */
function isFollow(row: Row, next?: Row): boolean {
  const naming = detectRowNaming(row, firstFollowsSecond);
  const isPair = [row[0], row[1]].every((cell) => parseUser(cell, naming) !== undefined) && isEdgeAttributes(row.slice(2), naming);
  if (!isPair || row.some((cell) => headerWords.has(columnName(cell)))) return false;
  // Generated column names, such as R's V1 and V2, are a header unless the users in the next row have such names too.
  const stem = /^(v|x|node|col|column)_?[01],\1_?[12]$/i.exec(`${row[0]},${row[1]}`)?.[1];
  if (stem !== undefined && next !== undefined && !new RegExp(String.raw`^${stem}_?\d`).test(next[0]!)) return false;
  return next === undefined || (next.length > 1 && detectRowNaming(next, firstFollowsSecond) === naming);
}

function findFollowColumns(names: readonly string[]): FollowColumns | undefined {
  const follower = names.indexOf('follower');
  const followee = names.findIndex((name) => followeeNames.includes(name));
  const user = names.findIndex((name) => userNames.includes(name));
  if (follower >= 0 && followee >= 0) return { follower, followee };
  if (follower >= 0 && user >= 0) return { follower, followee: user };
  // Next to a user column, "following" and similar columns may hold counts, so only "followee" is accepted.
  return user >= 0 && names[followee] === 'followee' ? { follower: user, followee } : undefined;
}

function unrecognizedFormatError(path: string, text: string): ImportFileError {
  const lines = text.split('\n');
  const line = Math.max(
    0,
    lines.findIndex((candidate) => !isCommentOrBlank([candidate])),
  );
  const first = lines[line]!;
  if (/^\s*(?:graph\s*\[|(?:strict )?(?:di)?graph\b.*\{|creator\b|\*vertices)/i.test(first) || text.startsWith('%%MatrixMarket'))
    return new ImportFileError(
      path,
      line + 1,
      'this graph format is not supported: save its edges as CSV with the columns "follower" and "followee"',
    );
  const message = `${quote(first)} is neither two users nor a header that says who follows whom: ${adviceFor(first)}`;
  return new ImportFileError(path, line + 1, message);
}

function adviceFor(line: string): string {
  const separator = withSpaces.find((each) => line.trim().includes(each)) ?? ',';
  const cells = line.trim().split(separator);
  // "source" and "target" are ambiguous: an edge may point to the followee, or in the direction that posts travel.
  const isHeader = cells.some(
    (cell) => headerWords.has(columnName(cell.replaceAll('"', ''))) || parseUser(cell, detectNaming(cell)) === undefined,
  );
  if (isHeader || cells.length < 3) return 'name its columns "follower" and "followee"';
  const example = ['follower', 'followee', ...cells.slice(2).map((_, at) => `column${at + 3}`)].join(', ');
  return `add a header line with the same separator, such as ${example} if the first user follows the second`;
}
