import { isStorable } from '../actors/decider.ts';
import { limits } from '../config/limits.ts';
import { importedTextRejection, postTextRejection } from '../network/content/posts/text-rules.ts';
import type { PostDetails } from '../network/content/posts/details.ts';
import type { PostId } from '../network/model/values/post-id.ts';
import { type OnSkipped, type Skipped, skippedItem, tooLongReason } from './skipped.ts';
import { createRepeatedIdCheck, type LinkColumns, type Links, misplacedPost, parseFileId, parseLinks } from './links.ts';
import type { ArchivedAccount } from './personal/archived-account.ts';
import { parseImages, type ImageColumns, type PostImages } from './images/columns.ts';
import { type DetailColumns, isFilled, parseDetailCells } from './post-details.ts';
import { ImportFileError } from './text/import-file-error.ts';
import { isRepeatedHeader, type Layout, readRows, checkRepeatedHeader } from './text/layout.ts';
import { readLines } from './text/lines.ts';
import { unescapeHtml, paragraphsToText } from './text/markup.ts';
import { isMissingText } from '../text/cells.ts';
import { concernsAudience } from '../text/row-marks.ts';
import { isBlank, oneColumn, type Row } from './text/rows.ts';
import { type FileUser, type Naming, handleOf, parseUser, invalidUserMessage, quote } from './users.ts';
import { parseDateCell, parseTime } from './columns/dates.ts';
import { checkMarks, excludedReason, type Excluded, type MarkColumn } from './columns/marks.ts';
import { checkQuoting } from './columns/misread-rows.ts';
import { checkGuardCells, isOtherHeader, isRowCount } from './columns/row-shape.ts';
import { toOldestFirst } from './posts-order.ts';
import type { SurveyedColumns } from './columns/survey.ts';

export interface Post extends Links, PostImages {
  readonly text: string;
  /** Undefined if the file names no author. */
  readonly author: FileUser | undefined;
  /** The value that the post id derives from, if it differs from the text. This keeps ids stable when text parsing changes. */
  readonly key?: string;
  /** The original creation time, in milliseconds since the epoch. */
  readonly time?: number;
  /** The time in a table whose posts are dated today. */
  readonly unusedTime?: number;
  readonly editedAt?: number;
  readonly details?: PostDetails;
  /** It becomes followers-only, because nothing says that it was public. */
  readonly isPresumedPrivate?: true;
  /** It must not be imported. Only `readWithPrivateRows` yields such posts. */
  readonly isPrivateRow?: true;
  /** Set only for rows with images. */
  readonly line?: number;
  /** The id assigned by an earlier import. */
  readonly existingId?: PostId;
}

export interface ArchivePost extends Post {
  readonly id: string;
  readonly author: FileUser;
  /** Identifies the post in the report, if its id is not a URL. */
  readonly url?: string;
  /** The reason why the post is not imported. */
  readonly leftOut?: string;
  /** Earlier releases read this format as a table, and derived the post's id from this text. */
  readonly tableKey?: string;
  /** Earlier releases imported only the truncated text. */
  readonly isLongTweet?: true;
  /** It was for all members of a members-only site, and becomes followers-only. */
  readonly isNarrowed?: true;
}

/** A text file with one post per line, a table, or personal archives. */
export type PostsFile = PostLines | PostsTable | PostsArchive;

interface TextFile {
  readonly path: string;
  /** The author of all posts, from --author. */
  readonly writer: FileUser | undefined;
  /** The site's post length, if it is known. Longer texts are skipped. */
  readonly postLength?: number | undefined;
  /** The most files in a post on this site, if it is known. */
  readonly mediaPerPost?: number | undefined;
}

export interface PostLines extends TextFile {
  readonly format: 'lines';
}

export interface PostsTable extends TextFile {
  readonly format: 'table';
  readonly layout: Layout;
  /** `text` and `author` are column indexes. */
  readonly text: number;
  readonly details?: DetailColumns | undefined;
  readonly author: number | undefined;
  readonly naming: Naming;
  readonly links?: LinkColumns | undefined;
  readonly images?: ImageColumns | undefined;
  /** Its layout has all the columns that are read. */
  readonly surveyed?: SurveyedColumns;
  /** The columns that a row of the wrong length must have a value in. */
  readonly guards?: readonly number[];
  /** The column in which rows must state their audience, unless the operator has said what an empty cell means. */
  readonly unclearIfEmpty?: { readonly column: string; readonly mayInherit: boolean } | undefined;
  /** The column with the original dates, and the latest date that it may contain. The posts then become history. */
  readonly date?: { readonly at: number; readonly now: number } | undefined;
  /** The column with dates that the operator has chosen not to keep. */
  readonly unusedDateAt?: number | undefined;
  /** The operator has said that the file is properly quoted, with --posts-format table. */
  readonly isQuotingTrusted?: boolean;
  /** The texts are HTML-escaped, with "&amp;" for "&". */
  readonly areEscaped: boolean;
  /** Networks usually export in this order. Such a file is imported in reverse. */
  readonly areNewestFirst: boolean;
}

export interface PostsArchive {
  readonly path: string;
  readonly format: 'archive';
  /** See `PostHistory`. */
  readonly isHistory: boolean;
  /** Oldest first. */
  readonly posts: readonly ArchivePost[];
  /** The posts that are not imported. */
  readonly omitted: readonly ArchivePost[];
  readonly accounts: readonly ArchivedAccount[];
  readonly leftOut: readonly Skipped[];
}

/** Returns whether the posts have ids that replies, reposts and likes can refer to. */
export function hasIds(file: PostsFile): boolean {
  return file.format === 'archive' || (file.format === 'table' && file.links !== undefined);
}

/** Whether the posts keep their original dates and stay out of timelines. See `PostHistory`. */
export function isHistory(file: PostsFile): boolean {
  return file.format === 'archive' ? file.isHistory : file.format === 'table' && file.date !== undefined;
}

export function hasAuthors(file: PostsFile): boolean {
  return file.format === 'archive' || file.writer !== undefined || (file.format === 'table' && file.author !== undefined);
}

/**
 * Yields batches in file order, or reversed for a newest-first table.
 * @throws {ImportFileError} at the first invalid post.
 */
export function readPosts(file: PostsFile, onSkipped?: OnSkipped, onExcluded?: OnExcluded): AsyncGenerator<readonly Post[]> {
  if (file.format === 'archive') return inBatches(file.posts);
  if (file.format === 'lines') return readPostLines(file, onSkipped);
  return withoutExcluded(file, { onSkipped, onExcluded });
}

/** Called for each row that a column excludes. `privatePost` is set if the row is excluded for its audience, and is otherwise valid. */
export type OnExcluded = (privatePost: Post | undefined) => void;

/** Like `readPosts`, but also yields the rows that are skipped as private, so that their earlier posts can be found. */
export function readWithPrivateRows(file: PostsTable): AsyncGenerator<readonly Post[]> {
  return withoutExcluded(file, { keepsPrivateRows: true });
}

/** `lacksAudience` is set on a row that does not say who can read it. */
type PostRow = Post & { readonly lacksAudience?: true; readonly isTooLong?: true };

/** `isPrivate` is set on a row that is excluded for its audience. */
type TableRow = PostRow | (Excluded & Pick<Post, 'id' | 'line'> & { readonly isPrivate: boolean; readonly privatePost?: Post });

/** A repost goes with its original, because its row may repeat the text. A reply in a private thread is not public by default. */
async function* withoutExcluded(
  file: PostsTable,
  {
    onSkipped,
    onExcluded,
    keepsPrivateRows,
  }: { onSkipped?: OnSkipped | undefined; onExcluded?: OnExcluded | undefined; keepsPrivateRows?: true },
): AsyncGenerator<readonly Post[]> {
  const [excludedIds, privateIds] = [new Set<string | undefined>(), new Set<string | undefined>()];
  const tooLongIds = new Set<string | undefined>();
  /** The posts that earlier rows have relied on being public. */
  const [repostedIds, parentIds] = [new Set<string | undefined>(), new Set<string | undefined>()];
  const checkAudience = createAudienceCheck(file);
  const checkRepeatedId = createRepeatedIdCheck(file.path);
  function skip({ id, line }: TableRow, what: string, isPrivate: boolean): [] {
    if (id !== undefined && (repostedIds.has(id) || (isPrivate && parentIds.has(id)))) throw misplacedPost(file.path, id);
    if (id !== undefined) excludedIds.add(id);
    if (id !== undefined && isPrivate) privateIds.add(id);
    onSkipped?.(skippedItem(what, id ?? (line ? `line ${line}` : '')));
    return [];
  }
  function exclude(row: TableRow, what: string, isPrivate: boolean, privatePost: Post | undefined): Post | [] {
    skip(row, what, isPrivate);
    onExcluded?.(privatePost);
    return keepsPrivateRows && privatePost ? { ...privatePost, isPrivateRow: true } : [];
  }
  function screen(row: TableRow): Post | [] {
    checkRepeatedId(row.id, 'excludedBy' in row ? 'excluded' : (row.details?.visibility ?? 'public'));
    if ('excludedBy' in row) return exclude(row, excludedReason('posts', row.excludedBy), row.isPrivate, row.privatePost);
    const { lacksAudience = false, isTooLong, ...post } = row;
    if (tooLongIds.has(post.reposts)) return skip(row, 'reposts of posts that are too long', false);
    if (excludedIds.has(post.reposts) || privateIds.has(post.reposts)) return skip(row, 'reposts of private or deleted posts', false);
    if (privateIds.has(post.replyTo) && lacksAudience)
      return exclude(row, 'replies to private posts that have no audience of their own', true, post);
    if (post.id !== undefined && post.details?.visibility === 'followers') privateIds.add(post.id);
    if (post.reposts === undefined) checkAudience(post, lacksAudience);
    if (isTooLong) {
      if (post.id !== undefined) tooLongIds.add(post.id);
      return skip(row, tooLongReason, privateIds.has(post.id));
    }
    repostedIds.add(post.reposts);
    if (lacksAudience) parentIds.add(post.replyTo);
    return post;
  }
  for await (const batch of file.areNewestFirst ? readReversed(file) : readPostRows(file)) yield batch.flatMap((row) => screen(row));
}

/** An empty cell does not mean "public" in a row of an author whom the file makes private, or if other rows say both "public" and "followers". */
function createAudienceCheck({ path, unclearIfEmpty }: PostsTable): (post: Post, lacksAudience: boolean) => void {
  const [privateAuthors, unclearAuthors] = [new Set<Post['author']>(), new Set<Post['author']>()];
  let statesPublic = false;
  return ({ author, details }, lacksAudience) => {
    if (unclearIfEmpty === undefined || author === undefined) return;
    const { column, mayInherit } = unclearIfEmpty;
    if (details?.visibility === 'followers') privateAuthors.add(author);
    else if (lacksAudience) unclearAuthors.add(author);
    else statesPublic = true;
    const isOfPrivateAuthor = mayInherit && privateAuthors.has(author) && unclearAuthors.has(author);
    if (!isOfPrivateAuthor && !(statesPublic && privateAuthors.size > 0 && unclearAuthors.size > 0)) return;
    const row = isOfPrivateAuthor
      ? `a row of ${quote(handleOf(author))}, whose account other rows make private`
      : `a row of ${quote(handleOf([...unclearAuthors][0]!))}, although other rows are public and followers-only`;
    const pair = quote(`${column}=`);
    throw new ImportFileError(
      path,
      undefined,
      `the column ${quote(column)} is empty in ${row}. Fill it in, or add --keep-values ${pair} to publish such rows, or --skip-values ${pair} to skip them`,
    );
  };
}

async function* readReversed(file: PostsTable): AsyncGenerator<readonly TableRow[]> {
  const batches: (readonly TableRow[])[] = [];
  let count = 0;
  for await (const batch of readPostRows(file)) {
    batches.push(batch);
    count += batch.length;
    if (count > limits.importNewestFirstMax)
      throw new ImportFileError(
        file.path,
        undefined,
        `is sorted newest first, which is supported for at most ${limits.importNewestFirstMax} posts: sort it by time, oldest first`,
      );
  }
  yield* inBatches(toOldestFirst(batches.flat()));
}

const batchSize = 1_024;

async function* inBatches<Item>(posts: readonly Item[]): AsyncGenerator<readonly Item[]> {
  for (let from = 0; from < posts.length; from += batchSize) yield posts.slice(from, from + batchSize);
}

async function* readPostLines(file: PostLines, onSkipped?: OnSkipped): AsyncGenerator<readonly Post[]> {
  const { path, writer } = file;
  for await (const { firstLine, lines } of readLines(path)) {
    const posts: Post[] = [];
    for (const [index, text] of lines.entries()) {
      const error = validatePostText(text, file);
      if (error === undefined) posts.push({ text, author: writer });
      else if (error === tooLongReason) onSkipped?.(skippedItem(error, `line ${firstLine + index}`));
      else if (text.trim() !== '') throw new ImportFileError(path, firstLine + index, error);
    }
    yield posts;
  }
}

async function* readPostRows(file: PostsTable): AsyncGenerator<readonly TableRow[]> {
  let rowsToSkip = file.layout.rowsAbove;
  for await (const { rows, lineOf } of readRows(file.path, (file.surveyed ?? file).layout)) {
    const posts: TableRow[] = [];
    for (let at = rowsToSkip; at < rows.length; at++) {
      const found = parseRow(rows[at]!, file);
      if (typeof found === 'string') throw new ImportFileError(file.path, lineOf(at), found);
      if (found !== undefined)
        posts.push('excludedBy' in found || found.images || found.isTooLong ? { ...found, line: lineOf(at) } : found);
    }
    rowsToSkip = Math.max(0, rowsToSkip - rows.length);
    yield posts;
  }
}

/** Returns the post, an error message, or undefined for a row to skip. */
function parseRow(row: Row, file: PostsTable): TableRow | string | undefined {
  const { layout } = file;
  if (isBlank(row) || isRowCount(row, file)) return undefined;
  if (isRepeatedHeader(row, layout.header)) return checkRepeatedHeader(row, layout.header!);
  if (isOtherHeader(row, file)) return 'a second header has other columns: import the two tables separately';
  // A single word can be a real post, so it counts as a repeated header only if it matches exactly.
  if (layout.separator === oneColumn && row[0]!.trim() === layout.header?.[0]!.trim()) return undefined;
  const width = (file.surveyed ?? file).layout.header?.length ?? 1;
  if (!isBlank(row.slice(width)))
    return `the row has ${row.length} cells instead of ${width}: put quotation marks around any text that contains the separator`;
  const marked = checkQuoting(row, file) ?? checkMarks(row, file.surveyed?.marks);
  // No choice of values would make a post of such a row, so the other messages would mislead.
  if (typeof marked !== 'object' && row.length <= Math.max(file.author ?? 0, Math.min(file.text, file.images?.names ?? Infinity)))
    return 'the row ends before its author or its text: complete it, or remove it';
  if (typeof marked === 'string') return marked;
  if (marked) {
    const id = parseFileId(row[file.links?.id ?? -1]);
    const isPrivate = audienceMarks(row, file).some(({ at, mark }) => mark(row[at] ?? '') === 'skip');
    // Its audience may be one that Starling does not know, and is no part of a post's id.
    const post = isPrivate ? parsePost(row, { ...file, details: undefined }) : undefined;
    return { ...marked, isPrivate, ...(typeof post === 'object' && { privatePost: post }), ...(id !== undefined && { id }) };
  }
  return checkGuardCells(row, file) ?? parsePost(row, file);
}

/** Returns the post, or an error message. */
function parsePost(row: Row, file: PostsTable): PostRow | string {
  const { naming, writer } = file;
  const time = file.date && parseDateCell(row[file.date.at] ?? '', file.date.now);
  if (typeof time === 'string')
    return `${time}. Correct it, name another column with --date-column, or date all posts today with --date-column none`;
  const unusedTime = file.unusedDateAt === undefined ? NaN : parseTime(row[file.unusedDateAt]?.trim() ?? '');
  const details = file.details && parseDetailCells(row, file.details);
  if (typeof details === 'string') return details;
  if (details?.visibility === 'followers' && !hasAuthors(file))
    return 'this is a followers-only post, but the file names no author: pass --author HANDLE';
  const cell = row[file.text]?.trim() ?? '';
  const media = file.images && parseImages(row, file.images, file.mediaPerPost);
  if (typeof media === 'string') return media;
  const imagesOnly = cell === '' || isMissingText(cell) ? media?.images : undefined;
  if (!imagesOnly && cell === '' && media?.otherMedia)
    return 'the post has no text, and none of its attachments is an image file next to the table';
  if (!imagesOnly && isMissingText(cell)) return `"${cell}" is a placeholder for a missing text: remove the rows that have no text`;
  const text = imagesOnly ? '' : paragraphsToText(file.areEscaped ? unescapeHtml(cell) : cell);
  const error = imagesOnly ? undefined : validatePostText(text, file);
  const isTooLong = error === tooLongReason;
  if (error !== undefined && !isTooLong) return error;
  const links = file.links === undefined ? {} : parseLinks(row, file.links);
  if (typeof links === 'string') return links;
  // Images affect the id only if the post has no text. The NUL prevents collisions with a text.
  const key = imagesOnly?.map(({ name }) => `\0${name}`).join('') ?? cell;
  const post = {
    text,
    ...(text !== key && { key }),
    ...(isTooLong && { isTooLong }),
    ...links,
    ...media,
    ...(details && { details }),
    ...(time !== undefined && { time }),
    ...(unusedTime >= 0 && { unusedTime }),
    ...((file.unclearIfEmpty !== undefined || 'replyTo' in links) && !hasOwnAudience(row, file) && { lacksAudience: true as const }),
  };
  if (file.author === undefined) return { ...post, author: writer };
  const author = parseUser(row[file.author], naming);
  return author === undefined ? invalidUserMessage(row[file.author], naming) : { ...post, author };
}

function audienceMarks(row: Row, { surveyed }: PostsTable): readonly MarkColumn[] {
  return surveyed?.marks.filter(({ name, at }) => concernsAudience(name) || concernsAudience(row[at] ?? '')) ?? [];
}

function hasOwnAudience(row: Row, file: PostsTable): boolean {
  const { visibility = [], protected: flags = [] } = file.details ?? {};
  return [...visibility, ...flags, ...audienceMarks(row, file).map(({ at }) => at)].some((at) => isFilled(row[at]));
}

/** Returns `tooLongReason`, or an error message if the text is not a valid post for another reason. */
function validatePostText(text: string, file: PostLines | PostsTable): string | undefined {
  if (!isStorable(text)) return 'the post contains a NUL character or an incomplete emoji (an unpaired surrogate)';
  const rejection = isHistory(file) ? importedTextRejection(text) : postTextRejection(text, file.postLength);
  if (rejection === undefined) return undefined;
  return rejection === 'post-empty' ? 'the post has no visible characters' : tooLongReason;
}
