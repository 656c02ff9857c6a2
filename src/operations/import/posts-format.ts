import { type ArchiveOptions, openArchive } from './archive/archive.ts';
import { type Reading, startReading } from './archive/reading.ts';
import { linkColumns, parseFileId } from './links.ts';
import { holdsMessages } from './personal/messages-file.ts';
import { findPictureColumns } from './pictures/columns.ts';
import { findDetailColumns, withDetailFields } from './post-details.ts';
import type { PostLines, PostsFile, PostsTable } from './posts-file.ts';
import { ImportFileError } from './text/import-file-error.ts';
import { columnName, findHeader, findRecords, isNote, type Layout, readRows, separators, wholeName, withSpaces } from './text/layout.ts';
import { readBeginning, readText } from './text/lines.ts';
import { areEscaped } from './text/markup.ts';
import { isQuoted } from './text/quoted-lines.ts';
import { recordPathOf } from './text/records.ts';
import { firstRows, isBlank, oneColumn, type Row } from './text/rows.ts';
import { type FileUser, type Naming, namingOf, parseUser } from './users.ts';

// Posts come one a line, with every character of the line, or in a table, whose cells may stand in quotation marks. A header tells a
// table. Without a header the quotation marks do. Where both readings make sense, the operator has to say which one is meant.
// An archive that a network hands out is known by its beginning.

export const postsFormats = ['lines', 'table'] as const;
export type PostsFormat = (typeof postsFormats)[number];

/** What the operator says about the file. */
export interface PostsOptions extends ArchiveOptions {
  readonly format?: PostsFormat | undefined;
}

/** Of the follows file, if there is one. */
export interface KnownUsers {
  readonly naming: Naming | undefined;
  readonly users: readonly FileUser[];
}

/** @throws {ImportFileError} when the file can be read in two ways and `format` does not say which one is meant */
export async function openPosts(
  path: string,
  options: PostsOptions,
  known: KnownUsers,
  reading: Reading = startReading({ signal: new AbortController().signal, count: () => undefined }),
): Promise<PostsFile> {
  const { format, writer } = options;
  const archive = format === undefined ? await openArchive(path, { ...options, naming: known.naming }, reading) : undefined;
  if (archive !== undefined) return archive;
  if (holdsMessages(await readBeginning(path)))
    throw new ImportFileError(path, undefined, 'has private messages, which never become posts: name its folder with --messages');
  if (options.followersOnly)
    throw new ImportFileError(path, undefined, 'is not an archive: instead of --followers-only, use a table with a "visibility" column');
  const file = { ...(await openTexts(path, format, known)), writer };
  if (writer !== undefined && file.format === 'table' && file.author !== undefined)
    throw new ImportFileError(path, undefined, 'says itself who wrote the posts: leave out --author, or that column');
  if (file.format === 'lines') return file;
  const pictures = await findPictureColumns(path, file.layout);
  return { ...file, pictures, areEscaped: await areEscaped(textsOf(file)), areNewestFirst: await areNewestFirst(file) };
}

/** Later posts have greater ids, as numbers. So each is smaller than the one above it. */
async function areNewestFirst({ path, layout, links }: PostsTable): Promise<boolean> {
  if (links === undefined) return false;
  let above: string | undefined;
  let isFalling = false;
  for await (const { rows } of readRows(path, layout)) {
    for (const row of rows) {
      const id = parseFileId(row[links.id]);
      if (id === undefined || !/^\d+$/.test(id)) continue;
      if (above !== undefined && (id.length - above.length || (id < above ? -1 : 1)) > 0) return false;
      isFalling = above !== undefined;
      above = id;
    }
  }
  return isFalling;
}

async function* textsOf({ path, layout, text }: PostsTable): AsyncGenerator<readonly string[]> {
  for await (const { rows } of readRows(path, layout)) yield rows.map((row) => row[text]?.trim() ?? '');
}

const unread = { writer: undefined };

async function openTexts(path: string, format: PostsFormat | undefined, known: KnownUsers): Promise<PostLines | PostsTable> {
  if (format === 'lines') return { path, format, ...unread };
  const records = await findRecords(path);
  if (records !== undefined) return tableOf(path, withDetailFields(records), known.naming);
  for await (const { text } of readText(path)) {
    const layout = findHeader(text, isHeader, isQuotedHeader(text) ? withSpaces : separators);
    if (layout !== undefined) return tableOf(path, layout, known.naming);
    if (format === undefined) {
      refuseRecords(path, text);
      refuseCode(path, text);
      refuseColumns(path, text, known);
    }
    const [first = ''] = text.split('\n', 1);
    if (isTableName(path) && authorNames.includes(columnName(first)))
      throw new ImportFileError(path, 1, `has only a column "${first.trim()}": one with the name "text" is wanted, over the posts`);
    // The first block holds enough.
    break;
  }
  if (format === undefined && !(await isQuoted(path, isTableName(path)))) return { path, format: 'lines', ...unread };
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
    ...unread,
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
/** Where no column has one of the other names. */
const nameNames = ['name', 'nickname', 'nick'];
/** As in JSON, where the author is a record. */
const handleNames = /^(?:author|user|account) (?:username|screen name|acct|handle)$/;

function tableOf(path: string, layout: Layout, known: Naming | undefined): PostsTable {
  const header = layout.header!;
  const names = header.map(columnName);
  // By the whole name: "tweet_id" is not the tweet.
  const text = textColumn(header.map(wholeName));
  if (text < 0 && layout.records === undefined)
    throw new ImportFileError(path, layout.rowsAbove, 'the header does not say where the posts are: name their column "text"');
  if (text < 0)
    throw new ImportFileError(
      path,
      undefined,
      'this JSON has no posts: a list of {"author": …, "text": …} is wanted. If each line is a post just as it stands there, say --posts-format lines',
    );
  const authors = names.flatMap((name, column) => (authorNames.includes(name) ? [column] : []));
  const handles = header.findIndex((cell) => handleNames.test(wholeName(cell)));
  const ofNames = names.findIndex((name) => nameNames.includes(name));
  const candidates = [handles, ...authors, ...(authors.length === 0 ? [ofNames] : [])].filter((column) => column >= 0);
  const naming = known ?? namingOf(layout.first?.[candidates[0]!]);
  // Where one column has numbers and another has handles, the right one is as in the follows file.
  const author = candidates.find((column) => namingOf(layout.first?.[column]) === naming) ?? candidates[0];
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
    ...unread,
  };
}

function textColumn(names: readonly string[]): number {
  return names.indexOf(textNames.find((name) => names.includes(name)) ?? textNames[0]!);
}

/** As R writes it, with spaces between the cells. Without quotation marks it would be a line of words. */
function isQuotedHeader(text: string): boolean {
  return /^"[^"\n]*"(?: "[^"\n]*")+\n/.test(text);
}

function isHeader(names: readonly string[], rows: readonly Row[], at: number): boolean {
  if (textColumn(names) < 0) return false;
  const above = rows.slice(0, at);
  // Below a title stands a blank row. Without one, "text" may as well be a post.
  if (names.length === 1) return above.every(isNote) || isNote(above.at(-1)!);
  // A post may begin with "Text, call or write", too: then the next one hardly has as many commas.
  const next = rows.slice(at + 1).find((row) => !isBlank(row));
  const areTitles = above.every((row) => isNote(row) || row.filter((cell) => cell.trim() !== '').length === 1);
  return areTitles && (next === undefined || next.length >= names.length);
}

/** JSON below a line that is none would be posted as it stands there. */
function refuseRecords(path: string, text: string): void {
  const lines = text.split('\n');
  const line = lines.slice(0, 20).findIndex((_, at) => recordPathOf(lines.slice(at).join('\n')) !== undefined);
  if (line >= 0)
    throw new ImportFileError(
      path,
      line + 1,
      'JSON, which the beginning of the file is not: remove what stands above it. Or say --posts-format lines if each line is a post just as it stands there',
    );
}

const codeName = /\.(?:[cm]?js|py|sql|ya?ml|toml|html?|xml|rss|atom)(?:\.gz)?$/i;
/** Markup, and records as Python and JavaScript print them. */
const codeBeginning = /^\s*(?:<(?:\?xml|!doctype|html|table|rss|feed)\b|(?:\[\s*)?\{\s*'?\w+'?:)/i;

/** Any text can be read as lines, also one that was written for programs. */
function refuseCode(path: string, text: string): void {
  if (codeName.test(path) || codeBeginning.test(text))
    throw new ImportFileError(
      path,
      undefined,
      'code or markup, it seems: save the posts as a table (CSV) or as JSON. Or say --posts-format lines if each line is a post just as it stands there',
    );
}

/** A table without a header does not say which column holds the posts. */
function refuseColumns(path: string, text: string, { naming = 'handles', users }: KnownUsers): void {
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
      `these seem to be ${width} columns: write a header above them, with "text" over the posts and "author" over who wrote them, instead of other names that stand there; or say --posts-format lines`,
    );
  }
}

function isTableName(path: string): boolean {
  return /\.(?:csv|tsv|tab)(?:\.gz)?$/i.test(path);
}
