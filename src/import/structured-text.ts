import { isRestrictingWord, judgeUnnamed } from '../text/row-marks.ts';
import { columnKind, countColumnKinds } from './posts-header.ts';
import { ImportFileError } from './text/import-file-error.ts';
import { separators } from './text/layout.ts';
import { readText } from './text/lines.ts';
import { detectRecordPath } from './text/records.ts';
import { firstRows, isBlank, type Row } from './text/rows.ts';
import { type KnownUsers, parseUser, quote } from './users.ts';

// Reading each line as a post publishes everything on it. That is the last resort for a file, so it is refused if the file shows signs of a
// structure that was not understood, and that may mark some of its content as private.

/**
 * `text` is the beginning of a file whose whole lines are about to become posts.
 * @throws {ImportFileError}
 */
export function rejectStructuredText(path: string, text: string): void {
  const lines = text.split('\n', linesSearched);
  function reject(line: number | undefined, problem: string): never {
    throw new ImportFileError(path, line, `${problem}. To import each line literally, pass --posts-format lines`);
  }
  const json = lines.slice(0, 20).findIndex((_, at) => detectRecordPath(lines.slice(at).join('\n')) !== undefined);
  if (json >= 0) reject(json + 1, 'JSON starts here, after other text: remove the lines above it');
  if (codeName.test(path) || codeBeginning.test(text) || frontMatter.test(text) || sqlDump.test(text))
    reject(undefined, 'this looks like code or markup: save the posts as CSV or JSON');
  const filled = lines.filter((line) => line.trim() !== '');
  if (filled.length === 0) return;
  if (jsonName.test(path) || areMost(filled, (line) => jsonField.test(line)) || areNamedFields(filled))
    reject(undefined, 'this looks like records, but is not valid JSON: save the posts as CSV or JSON');
  const header = lines.findIndex((line) => looksLikeHeader(line, line === filled[0]));
  if (header >= 0)
    reject(
      header + 1,
      'this looks like the header of a table: put it in the first line, name the post column "text", and separate the columns with commas, semicolons or tabs',
    );
  for (const separator of [...separators, ...rareSeparators]) {
    const rows = firstRows(text, separator).filter((row) => !isBlank(row));
    const width = Math.max(...rows.map((row) => row.length));
    const isEnough = width > 2 || rows.filter(looksLikeData).length > 1;
    if (isEnough && areMost(rows, looksLikeData)) throw missingHeader(path, width);
  }
  // A header such as "Entry,Private" has only one known name, and the rows below it may be trimmed to one cell.
  const names = filled[0]!
    .replaceAll('"', '')
    .split(/[\t,;|]/)
    .filter(Boolean);
  if (names.length > 1 && areShort(names, filled[0]!) && names.some((name) => columnKind(name) === 'mark'))
    throw missingHeader(path, names.length);
}

/** No preamble is longer, whereas every further line of a plain list is a chance for a false alarm. */
const linesSearched = 200;
const rareSeparators = ['\u0001', '^', '~', '::'];

const codeName = /\.(?:[cm]?js|py|sql|ya?ml|toml|html?|xml|rss|atom)(?:\.gz)?$/i;
/** Markup, and records as Python, Ruby and JavaScript print them. */
const codeBeginning = /^\s*(?:<(?:\?xml|!doctype|html|table|rss|feed)\b|<\w[^<>\n]*>\s*<\w|(?:\[\s*)?\{\s*[':]?\w+'?(?::| ?=>))/i;
/** The fields above a Markdown article, such as `draft: true`. */
const frontMatter = /^\s*(?:---|\+\+\+) *\n(?:#.*\n|\n)*[\w-]+ ?[:=]/;
const sqlDump = /^(?:INSERT INTO \S+ (?:\(|VALUES)|COPY \S+ .*FROM stdin;)/m;
const jsonName = /\.(?:json|jsonl|ndjson)(?:\.gz)?$/i;
const jsonField = /(?:^|[{,])\s*\\?["']+\w+\\?["']+: ?(?:[\\"'[{\d]|true|false|null)/i;

const areMost = <T>(items: readonly T[], test: (item: T) => boolean): boolean =>
  items.length > 0 && items.filter(test).length * 2 >= items.length;

/** Recognizes `author: ann` on a line of its own, as in YAML and email, and `author=ann` anywhere, as in logs. */
function areNamedFields(lines: readonly string[]): boolean {
  const names = lines.map((line) => [...line.matchAll(/^[\s-]*(\w+)\s*[:=|]|\s(\w+)=/g)].map((match) => match[1] ?? match[2]!));
  return areMost(names, (each) => each.length > 0) && countColumnKinds(names.flat()) >= 2;
}

const areShort = (cells: Row, line: string): boolean => cells.every((cell) => cell.trim().split(' ').length <= 3) && !/[.!]\s*$/.test(line);

/** Recognizes column names, whatever separates them. Below the first line, most of them must be known. */
function looksLikeHeader(line: string, isFirst: boolean): boolean {
  const cells = line
    .replace(/^#/, '')
    .split(/[^\p{L}\p{N}_ .:@#-]+|:(?! )| {2,}/u)
    .filter((cell) => cell.trim() !== '');
  const isName = (cell: string) => columnKind(cell) !== undefined || /^\s*\w+_\w+\s*$/.test(cell);
  if (areShort(cells, line) && countColumnKinds(cells) >= 2 && (isFirst || areMost(cells, isName))) return true;
  const words = line.trim().split(' ');
  const kinds = words.every(isName) ? words.map(columnKind) : [];
  // "Post deleted" consists of known names too.
  return kinds.includes('text') && (kinds.includes('author') || kinds.includes('id') || line.includes('_'));
}

/** Sentences have a space after a comma, and their parts are not ids, dates or flags. */
function looksLikeData(row: Row): boolean {
  if (row.length < 2) return false;
  if (row.some((cell) => /^(?:true|false|public|private|followers|direct)\)?$/i.test(cell.trim()))) return true;
  if (row.length > 2 && /^\(?\d[\d:TZ .-]*$/.test(row[0]!.trim())) return true;
  const isThousands = (cell: string, at: number) => /\d$/.test(row[at]!) && /^\d{3}\b/.test(cell);
  const isTight = row.slice(1).some((cell, at) => /^\S/.test(cell) && !isThousands(cell, at));
  return isTight && row.some((cell) => /^[\w@.:+-]+$/.test(cell));
}

/**
 * A table whose empty cells were trimmed looks like a list, except in the few rows that are marked. They can be anywhere in the file.
 * With `expectsCells`, any flag counts, although a sentence can end in ",yes" too.
 * @throws {ImportFileError}
 */
export async function rejectMarkedLines(path: string, expectsCells: boolean): Promise<void> {
  for await (const { firstLine, text } of readText(path)) {
    const unquoted = text.replaceAll(/^"[^"]*(?:""[^"]*)*"(?=[\t,;|]|$)/gm, (cell) => cell.replaceAll(/[^\n]+/g, '_'));
    for (const { 1: separator, 2: cell = '', index } of unquoted.matchAll(shortCell)) {
      const isFlag = judgeUnnamed(cell) !== 'keep' && !cell.includes(' ');
      const isValue = isFlag || /^(?:1|ja|oui|sí|\d{4}-\d\d-\d\d.*)$/i.test(cell);
      if (isRestrictingWord(cell) || /^(?:true|false)$/i.test(cell) || (isValue && (expectsCells || separator === '\t')))
        throw new ImportFileError(
          path,
          firstLine + unquoted.slice(0, index).split('\n').length - 1,
          `${quote(cell)} looks like a cell that marks this row: add a header that names every column, and name the post column "text". To import each line literally, pass --posts-format lines`,
        );
    }
  }
}

/** In a sentence, a space would follow the separator. The semicolon in "AT&amp;T" is none. */
const shortCell = /([\t,;|])(?<!&#?\w{2,6};)"?([\p{L}\d][\p{L}\d_ :.+-]{0,39}?)"? *(?=[\t,;|]|$)/gmu;

/** Returns the separator of the empty columns that a spreadsheet has saved next to a list of posts. */
export function findPadding(path: string, text: string): string | undefined {
  return (isTableName(path) ? separators : ['\t']).find((separator) => {
    const rows = firstRows(text, separator).filter((row) => !isBlank(row));
    return rows.length > 0 && rows.every((row) => row.length > 1 && isBlank(row.slice(1)));
  });
}

/** Rejects rows of equal width if the file's name, its tabs or the users in its first column suggest a table. */
export function rejectHeaderlessTable(path: string, text: string, { naming = 'handles', users }: KnownUsers): void {
  for (const separator of separators) {
    const rows = firstRows(text, separator).filter((row) => !isBlank(row));
    const width = rows[0]?.length ?? 0;
    if (width < 2 || rows.some((row) => row.length !== width)) continue;
    const authors = new Set(rows.map(([cell]) => parseUser(cell, naming)));
    for (const user of users) authors.delete(user);
    const isTable = rows.length > 1 && (separator === '\t' || isTableName(path));
    if (!isTable && authors.size > 0) continue;
    throw missingHeader(path, width);
  }
}

function missingHeader(path: string, width: number): ImportFileError {
  return new ImportFileError(
    path,
    1,
    `this looks like ${width} columns without a recognized header: name the post column "text" and the author column "author", or pass --posts-format lines`,
  );
}

export function isTableName(path: string): boolean {
  return /\.(?:csv|tsv|tab)(?:\.gz)?$/i.test(path);
}
