import { type ArchiveOptions, openArchive } from './archive/archive.ts';
import { type ReadContext, createReadContext } from './archive/reading.ts';
import { linkColumns, parseFileId } from './links.ts';
import { looksLikeMessages } from './personal/messages-file.ts';
import { findImageColumns } from './images/columns.ts';
import { findDetailColumns, withDetailFields } from './post-details.ts';
import type { PostLines, PostsFile, PostsTable } from './posts-file.ts';
import { ImportFileError } from './text/import-file-error.ts';
import { columnName, findHeader, findRecords, isCommentOrBlank, type Layout, readRows, separators, withSpaces } from './text/layout.ts';
import { readBeginning, readText } from './text/lines.ts';
import { areEscaped } from './text/markup.ts';
import { isQuoted } from './text/quoted-lines.ts';
import { detectRecordPath } from './text/records.ts';
import { firstRows, isBlank, oneColumn, type Row } from './text/rows.ts';
import { type FileUser, type Naming, detectNaming, parseUser, quote } from './users.ts';
import { normalizeName } from '../text/cells.ts';
import { findMarkUnlessIgnored, type MarkColumn } from './columns/marks.ts';
import { surveyColumns } from './columns/survey.ts';
import { systemClock } from '../platform/clock.ts';

// Detects the format of a posts file: one literal post per line, a table with optionally quoted cells, or an archive. A table is recognized
// by its header or, failing that, by its quoting. An archive is recognized by its first bytes. If the format is ambiguous, the operator
// must specify it.

export const postsFormats = ['lines', 'table'] as const;
export type PostsFormat = (typeof postsFormats)[number];

export interface PostsOptions extends ArchiveOptions {
  readonly format?: PostsFormat | undefined;
  /** The name of a table's column with the original dates. */
  readonly dateColumn?: string | undefined;
}

/** The users in the follows file, if there is one. */
export interface KnownUsers {
  readonly naming: Naming | undefined;
  readonly users: readonly FileUser[];
}

/** @throws {ImportFileError} if the format is ambiguous and `format` is not set. */
export async function openPosts(
  path: string,
  options: PostsOptions,
  known: KnownUsers,
  reading: ReadContext = createReadContext({ signal: new AbortController().signal, count: () => undefined }),
): Promise<PostsFile> {
  const { format, writer } = options;
  const archive = format === undefined ? await openArchive(path, { ...options, naming: known.naming }, reading) : undefined;
  if (archive && options.dateColumn !== undefined)
    throw new ImportFileError(path, undefined, 'is an archive, which has its own dates: omit --date-column');
  if (archive !== undefined) return archive;
  if (looksLikeMessages(await readBeginning(path)))
    throw new ImportFileError(
      path,
      undefined,
      'contains direct messages, which are never imported as posts: pass its folder with --messages',
    );
  if (options.followersOnly)
    throw new ImportFileError(path, undefined, 'is not an archive: instead of --followers-only, use a table with a "visibility" column');
  const file = { ...(await openTexts(path, format, known)), writer };
  if (writer !== undefined && file.format === 'table' && file.author !== undefined)
    throw new ImportFileError(path, undefined, 'already has an author column: omit --author, or remove that column');
  const date = options.dateColumn === undefined ? undefined : findDateColumn(file, options.dateColumn);
  if (file.format === 'lines') return file;
  const images = await findImageColumns(path, file.layout);
  // Every JSON file is given image columns, which do not make its own "description" one.
  const hasImageColumn = images !== undefined && images.names < file.layout.header!.length;
  const { text, author, links = {}, details = {} } = file;
  const used = [
    text,
    author,
    date?.at,
    images?.names,
    hasImageColumn ? images.descriptions : images?.layout.header!.lastIndexOf('descriptions'),
    ...Object.values<number>(links),
    ...Object.values<readonly number[]>(details).flat(),
  ];
  const surveyed = await surveyColumns(path, (images ?? file).layout, used, reading);
  const marks = [...surveyed.marks, ...(date ? findDateMark(file.layout.header![date.at]!, date.at, reading) : [])];
  return {
    ...file,
    images,
    date,
    surveyed: { ...surveyed, marks },
    unclearIfEmpty: findUnclearIfEmpty(file, reading),
    areEscaped: await areEscaped(readTextColumn(file)),
    areNewestFirst: await areNewestFirst(file),
  };
}

/** An empty `followers_only` plainly means "no", whereas an empty `visibility` may mean "as the account". */
function findUnclearIfEmpty({ layout, details }: PostsTable, { chosenValues }: ReadContext): string | undefined {
  const names = [...(details?.visibility ?? []), ...(details?.protected ?? [])].map((at) => layout.header![at]!.trim());
  if (names.some((name) => chosenValues?.isKept(name, ''))) return undefined;
  return names.find((name) => !normalizeName(name).endsWith('followers only'));
}

function findDateColumn(file: PostLines | PostsTable, name: string): PostsTable['date'] {
  const at = file.format === 'table' ? (file.layout.header?.map(normalizeName).indexOf(normalizeName(name)) ?? -1) : -1;
  if (at < 0) throw new ImportFileError(file.path, undefined, `has no column ${quote(name)}: correct --date-column, or omit it`);
  return { at, now: systemClock.now() };
}

/** A column such as `published_at` still excludes rows when it supplies the dates. Its other values are checked as dates. */
function findDateMark(name: string, at: number, reading: ReadContext): MarkColumn[] {
  const mark = findMarkUnlessIgnored(name, reading);
  return mark ? [{ name: name.trim(), at, mark: (cell) => (mark(cell) === 'skip' ? 'skip' : 'keep') }] : [];
}

/** Later posts have numerically greater ids, so descending ids mean newest first. */
async function areNewestFirst({ path, layout, links }: PostsTable): Promise<boolean> {
  if (links === undefined) return false;
  let previousId: string | undefined;
  let isDescending = false;
  for await (const { rows } of readRows(path, layout)) {
    for (const row of rows) {
      const id = parseFileId(row[links.id]);
      if (id === undefined || !/^\d+$/.test(id)) continue;
      if (previousId !== undefined && (id.length - previousId.length || (id < previousId ? -1 : 1)) > 0) return false;
      isDescending = previousId !== undefined;
      previousId = id;
    }
  }
  return isDescending;
}

async function* readTextColumn({ path, layout, text }: PostsTable): AsyncGenerator<readonly string[]> {
  for await (const { rows } of readRows(path, layout)) yield rows.map((row) => row[text]?.trim() ?? '');
}

const noWriter = { writer: undefined };

async function openTexts(path: string, format: PostsFormat | undefined, known: KnownUsers): Promise<PostLines | PostsTable> {
  if (format === 'lines') return { path, format, ...noWriter };
  const records = await findRecords(path);
  if (records !== undefined) return toPostsTable(path, withDetailFields(records), known.naming);
  for await (const { text } of readText(path)) {
    const layout = findHeader(text, isHeader, isQuotedHeader(text) ? withSpaces : separators);
    if (layout !== undefined) return toPostsTable(path, layout, known.naming);
    if (format === undefined) {
      rejectEmbeddedJson(path, text);
      rejectCode(path, text);
      rejectHeaderlessTable(path, text, known);
    }
    const [first = ''] = text.split('\n', 1);
    if (isTableName(path) && authorNames.includes(columnName(first)))
      throw new ImportFileError(path, 1, `has only the column "${first.trim()}": put the posts in a column named "text"`);
    // The first block is enough to detect the format.
    break;
  }
  if (format === undefined && !(await isQuoted(path, isTableName(path)))) return { path, format: 'lines', ...noWriter };
  const layout: Layout = { separator: oneColumn, rowsAbove: 0, header: undefined, first: undefined };
  return {
    path,
    format: 'table',
    layout,
    text: 0,
    author: undefined,
    naming: known.naming ?? 'handles',
    areEscaped: false,
    areNewestFirst: false,
    ...noWriter,
  };
}

const textNames = [
  'text',
  'full text',
  'post',
  'posts',
  'message',
  'content',
  'body',
  'tweet',
  'tweet text',
  'post text',
  'raw content',
  'status',
];
const authorNames = 'author user username handle screen account writer sender from by'.split(' ');
/** Used only if no column matches `authorNames`. */
const fallbackAuthorNames = ['name', 'nickname', 'nick'];
/** Nested JSON fields, such as `user.screen_name`. */
const handleNames = /^(?:author|user|account) (?:username|screen name|acct|handle)$/;

function toPostsTable(path: string, layout: Layout, known: Naming | undefined): PostsTable {
  const header = layout.header!;
  const names = header.map(columnName);
  // Match the whole name, so that "tweet_id" is not mistaken for "tweet".
  const text = textColumn(header.map(normalizeName));
  if (text < 0 && layout.records === undefined)
    throw new ImportFileError(path, layout.rowsAbove, 'the header has no column for the posts: name their column "text"');
  if (text < 0)
    throw new ImportFileError(
      path,
      undefined,
      'this JSON has no posts: expected a list of {"author": …, "text": …}. To import each line literally, pass --posts-format lines',
    );
  const authors = names.flatMap((name, column) => (authorNames.includes(name) ? [column] : []));
  const handles = header.findIndex((cell) => handleNames.test(normalizeName(cell)));
  const fallback = names.findIndex((name) => fallbackAuthorNames.includes(name));
  const candidates = [handles, ...authors, ...(authors.length === 0 ? [fallback] : [])].filter((column) => column >= 0);
  const naming = known ?? detectNaming(layout.first?.[candidates[0]!]);
  // If there are both id and handle columns, choose the one that matches the follows file.
  const author = candidates.find((column) => detectNaming(layout.first?.[column]) === naming) ?? candidates[0];
  return {
    path,
    format: 'table',
    layout,
    text,
    details: findDetailColumns(header),
    author,
    naming,
    links: linkColumns(header),
    areEscaped: false,
    areNewestFirst: false,
    ...noWriter,
  };
}

function textColumn(names: readonly string[]): number {
  return names.indexOf(textNames.find((name) => names.includes(name)) ?? textNames[0]!);
}

/** R writes headers as quoted, space-separated cells. Unquoted, they would look like an ordinary sentence. */
function isQuotedHeader(text: string): boolean {
  return /^"[^"\n]*"(?: "[^"\n]*")+\n/.test(text);
}

function isHeader(names: readonly string[], rows: readonly Row[], at: number): boolean {
  if (textColumn(names) < 0) return false;
  const previousId = rows.slice(0, at);
  // A title is followed by a blank row. Without one, the line "text" could be a post.
  if (names.length === 1) return previousId.every(isCommentOrBlank) || isCommentOrBlank(previousId.at(-1)!);
  // A post such as "Text, call or write" also looks like a header, but the next line is unlikely to have as many commas.
  const next = rows.slice(at + 1).find((row) => !isBlank(row));
  const areTitles = previousId.every((row) => isCommentOrBlank(row) || row.filter((cell) => cell.trim() !== '').length === 1);
  return areTitles && (next === undefined || next.length >= names.length);
}

/** Rejects JSON that follows other text, because it would be posted literally. */
function rejectEmbeddedJson(path: string, text: string): void {
  const lines = text.split('\n');
  const line = lines.slice(0, 20).findIndex((_, at) => detectRecordPath(lines.slice(at).join('\n')) !== undefined);
  if (line >= 0)
    throw new ImportFileError(
      path,
      line + 1,
      'JSON starts here, after other text: remove the lines above it. To import each line literally, pass --posts-format lines',
    );
}

const codeName = /\.(?:[cm]?js|py|sql|ya?ml|toml|html?|xml|rss|atom)(?:\.gz)?$/i;
/** Markup, and records as Python and JavaScript print them. */
const codeBeginning = /^\s*(?:<(?:\?xml|!doctype|html|table|rss|feed)\b|(?:\[\s*)?\{\s*'?\w+'?:)/i;

/** Rejects source code and markup, which would otherwise be imported line by line. */
function rejectCode(path: string, text: string): void {
  if (codeName.test(path) || codeBeginning.test(text))
    throw new ImportFileError(
      path,
      undefined,
      'this looks like code or markup: save the posts as CSV or JSON. To import each line literally, pass --posts-format lines',
    );
}

/** Rejects a table without a header, because the text column is unknown. */
function rejectHeaderlessTable(path: string, text: string, { naming = 'handles', users }: KnownUsers): void {
  for (const separator of separators) {
    const rows = firstRows(text, separator).filter((row) => !isBlank(row));
    const width = rows[0]?.length ?? 0;
    if (width < 2 || rows.some((row) => row.length !== width)) continue;
    const authors = new Set(rows.map(([cell]) => parseUser(cell, naming)));
    for (const user of users) authors.delete(user);
    const isTable = rows.length > 1 && (separator === '\t' || isTableName(path));
    if (!isTable && authors.size > 0) continue;
    throw new ImportFileError(
      path,
      1,
      `this looks like ${width} columns without a recognized header: name the post column "text" and the author column "author", or pass --posts-format lines`,
    );
  }
}

function isTableName(path: string): boolean {
  return /\.(?:csv|tsv|tab)(?:\.gz)?$/i.test(path);
}
