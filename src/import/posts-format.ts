import { type ArchiveOptions, openArchive } from './archive/archive.ts';
import { type ReadContext, createReadContext } from './archive/reading.ts';
import { linkColumns } from './links.ts';
import { looksLikeMessages } from './personal/messages-file.ts';
import { findImageColumns } from './images/columns.ts';
import { findDetailColumns, withDetailFields } from './post-details.ts';
import type { PostLines, PostsFile, PostsTable } from './posts-file.ts';
import { ImportFileError } from './text/import-file-error.ts';
import { columnName, findRecords, type Layout, readRows } from './text/layout.ts';
import { readBeginning, readFirstLines } from './text/lines.ts';
import { areEscaped } from './text/markup.ts';
import { isQuoted } from './text/quoted-lines.ts';
import { oneColumn } from './text/rows.ts';
import { type KnownUsers, type Naming, detectNaming, quote } from './users.ts';
import { normalizeName } from '../text/cells.ts';
import { findMarkUnlessIgnored, type MarkColumn } from './columns/marks.ts';
import { readConventions } from './columns/conventions.ts';
import { suggestDateColumn } from './columns/dates.ts';
import { surveyColumns } from './columns/survey.ts';
import { findGuardColumns } from './columns/row-shape.ts';
import { areNewestFirst } from './posts-order.ts';
import { authorNames, fallbackAuthorNames, findPostsHeader, handleNames, textColumn } from './posts-header.ts';
import { findPadding, isTableName, rejectHeaderlessTable, rejectMarkedLines, rejectStructuredText } from './structured-text.ts';
import { systemClock } from '../platform/clock.ts';

// Detects the format of a posts file: one literal post per line, a table with optionally quoted cells, or an archive. A table is recognized
// by its header or, failing that, by its quoting. An archive is recognized by its first bytes. If the format is ambiguous, the operator
// must specify it.

export const postsFormats = ['lines', 'table'] as const;
export type PostsFormat = (typeof postsFormats)[number];

export interface PostsOptions extends ArchiveOptions {
  readonly format?: PostsFormat | undefined;
  /** The name of a table's column with the original dates, or `none`. By default, it is recognized by its name. */
  readonly dateColumn?: string | undefined;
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
  const isUndated = options.dateColumn === 'none';
  if (archive !== undefined) return archive;
  if (looksLikeMessages(await readBeginning(path)))
    throw new ImportFileError(
      path,
      undefined,
      'contains direct messages, which are never imported as posts: pass its folder with --messages',
    );
  if (options.followersOnly)
    throw new ImportFileError(path, undefined, 'is not an archive: instead of --followers-only, use a table with a "visibility" column');
  const file = { ...(await openTexts(path, format, known)), writer, postLength: reading.postLength, mediaPerPost: reading.mediaPerPost };
  if (writer !== undefined && file.format === 'table' && file.author !== undefined)
    throw new ImportFileError(path, undefined, 'already has an author column: omit --author, or remove that column');
  const suggested = file.format === 'table' ? suggestDateColumn(file.layout) : undefined;
  const dateName = isUndated ? suggested : (options.dateColumn ?? suggested);
  const dateColumn = dateName === undefined ? undefined : findDateColumn(file, dateName);
  const date = isUndated ? undefined : dateColumn;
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
  const context = { ...reading, conventions: await readConventions(path, file.layout, reading) };
  const surveyed = await surveyColumns(path, (images ?? file).layout, used, context);
  const marks = [...surveyed.marks, ...(date ? findDateMark(file.layout.header![date.at]!, date.at, context) : [])];
  return {
    ...file,
    images,
    date,
    unusedDateAt: isUndated ? dateColumn?.at : undefined,
    surveyed: { ...surveyed, marks },
    guards: findGuardColumns(file, marks, reading),
    unclearIfEmpty: findUnclearIfEmpty(file, reading),
    isQuotingTrusted: format === 'table',
    areEscaped: await areEscaped(readTextColumn(file)),
    areNewestFirst: await areNewestFirst(file, date?.at),
  };
}

function findUnclearIfEmpty({ layout, details }: PostsTable, { chosenValues }: ReadContext): PostsTable['unclearIfEmpty'] {
  const names = [...(details?.visibility ?? []), ...(details?.protected ?? [])].map((at) => layout.header![at]!.trim());
  if (names.some((name) => chosenValues?.isKept(name, ''))) return undefined;
  // Beside only "true", an empty `followers_only` plainly means "no", whereas an empty `visibility` may mean "as the account".
  const inherited = names.find((name) => !normalizeName(name).endsWith('followers only'));
  return names[0] === undefined ? undefined : { column: inherited ?? names[0], mayInherit: inherited !== undefined };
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

async function* readTextColumn({ path, layout, text }: PostsTable): AsyncGenerator<readonly string[]> {
  for await (const { rows } of readRows(path, layout)) yield rows.map((row) => row[text]?.trim() ?? '');
}

const noWriter = { writer: undefined };

async function openTexts(path: string, format: PostsFormat | undefined, known: KnownUsers): Promise<PostLines | PostsTable> {
  if (format === 'lines') return { path, format, ...noWriter };
  const records = await findRecords(path);
  if (records !== undefined) return toPostsTable(path, withDetailFields(records), known.naming);
  const text = await readFirstLines(path);
  const found = findPostsHeader(text);
  // A single column is whole lines too, and its header may be the title of a wider table.
  if (found === undefined || (found.separator === oneColumn && format === undefined)) {
    rejectStructuredText(path, text);
    await rejectMarkedLines(path, format === undefined && isTableName(path));
  }
  if (found !== undefined) return toPostsTable(path, found, known.naming);
  const padding = findPadding(path, text);
  const isUndecided = format === undefined && padding === undefined;
  if (isUndecided) rejectHeaderlessTable(path, text, known);
  const [first = ''] = text.split('\n', 1);
  if (isTableName(path) && authorNames.includes(columnName(first)))
    throw new ImportFileError(path, 1, `has only the column "${first.trim()}": put the posts in a column named "text"`);
  if (isUndecided && !(await isQuoted(path, isTableName(path)))) return { path, format: 'lines', ...noWriter };
  const layout: Layout = { separator: padding ?? oneColumn, rowsAbove: 0, header: undefined, first: undefined };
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
