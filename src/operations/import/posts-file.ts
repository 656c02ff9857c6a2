import { isStorable } from '../../actors/decider.ts';
import { limits } from '../../config/limits.ts';
import { rejectionOfPostText } from '../../network/content/posts/text-rules.ts';
import type { PostDetails } from '../../network/content/posts/details.ts';
import type { PostId } from '../../network/model/post-id.ts';
import type { LeftOut } from './left-out.ts';
import { type LinkColumns, type Links, parseLinks } from './links.ts';
import type { ArchivedAccount } from './personal/archived-account.ts';
import { parsePictures, type PictureColumns, type PicturesOfPost } from './pictures/columns.ts';
import { type DetailColumns, parseDetailCells } from './post-details.ts';
import { ImportFileError } from './text/import-file-error.ts';
import { isHeaderAgain, type Layout, readRows, whyOtherHeader } from './text/layout.ts';
import { readLines } from './text/lines.ts';
import { unescaped, withoutParagraphs } from './text/markup.ts';
import { isMissingText } from './text/missing.ts';
import { isBlank, oneColumn, type Row } from './text/rows.ts';
import { type FileUser, type Naming, parseUser, whyNoUser } from './users.ts';

export interface Post extends Links, PicturesOfPost {
  readonly text: string;
  /** Undefined where the file does not say who wrote it. */
  readonly author: FileUser | undefined;
  /** What the id of the post derives from, where that is not the text: the same file gives the same posts, however its texts are read. */
  readonly key?: string;
  /** When it was written, in milliseconds since the epoch. */
  readonly time?: number;
  readonly editedAt?: number;
  readonly details?: PostDetails;
  /** Of a row with pictures. */
  readonly line?: number;
  /** The id that an earlier import gave it. */
  readonly existingId?: PostId;
}

export interface ArchivePost extends Post {
  readonly id: string;
  readonly author: FileUser;
  /** Names it in the list of what is left out, if its id is not a URL. */
  readonly url?: string;
  /** Why it is not imported. */
  readonly leftOut?: string;
  /** Earlier releases read this format as a table, and derived the post's id from this text. */
  readonly tableKey?: string;
  /** Earlier releases imported only its beginning. */
  readonly isLongTweet?: true;
}

/** A text file with one post per line, a table, or personal archives. */
export type PostsFile = PostLines | PostsTable | PostsArchive;

interface Texts {
  readonly path: string;
  /** Who wrote them all, if the operator says so. */
  readonly writer: FileUser | undefined;
}

export interface PostLines extends Texts {
  readonly format: 'lines';
}

export interface PostsTable extends Texts {
  readonly format: 'table';
  readonly layout: Layout;
  /** Columns. */
  readonly text: number;
  readonly details?: DetailColumns | undefined;
  readonly author: number | undefined;
  readonly naming: Naming;
  readonly links?: LinkColumns | undefined;
  readonly pictures?: PictureColumns | undefined;
  /** Does the file have "&amp;" for "&"? */
  readonly areEscaped: boolean;
  /** As networks give them out. They are read from the end. */
  readonly areNewestFirst: boolean;
}

export interface PostsArchive {
  readonly path: string;
  readonly format: 'archive';
  /** See `PostHistory`. */
  readonly isHistory: boolean;
  /** The oldest first. */
  readonly posts: readonly ArchivePost[];
  /** The posts that are not imported. */
  readonly omitted: readonly ArchivePost[];
  readonly accounts: readonly ArchivedAccount[];
  readonly leftOut: readonly LeftOut[];
}

/** Do the posts have ids, by which answers, reposts and likes name them? */
export function hasIds(file: PostsFile): boolean {
  return file.format === 'archive' || (file.format === 'table' && file.links !== undefined);
}

export function hasAuthors(file: PostsFile): boolean {
  return file.format === 'archive' || file.writer !== undefined || (file.format === 'table' && file.author !== undefined);
}

/** In batches, in the order of the file. @throws {ImportFileError} at the first line that cannot be a post */
export function readPosts(file: PostsFile): AsyncGenerator<readonly Post[]> {
  if (file.format === 'archive') return inBatches(file.posts);
  if (file.format === 'lines') return readPostLines(file);
  return file.areNewestFirst ? fromTheEnd(file) : readPostRows(file);
}

async function* fromTheEnd(file: PostsTable): AsyncGenerator<readonly Post[]> {
  const batches: (readonly Post[])[] = [];
  let count = 0;
  for await (const batch of readPostRows(file)) {
    batches.push(batch);
    count += batch.length;
    if (count > limits.importNewestFirstMax)
      throw new ImportFileError(
        file.path,
        undefined,
        `has the newest posts first, and more than ${limits.importNewestFirstMax}: sort it by time, the oldest first`,
      );
  }
  for (const batch of batches.toReversed()) yield batch.toReversed();
}

/** Posts of an archive that are worked on at once. */
const archiveBatch = 1_024;

async function* inBatches(posts: readonly Post[]): AsyncGenerator<readonly Post[]> {
  for (let from = 0; from < posts.length; from += archiveBatch) yield posts.slice(from, from + archiveBatch);
}

async function* readPostLines({ path, writer }: PostLines): AsyncGenerator<readonly Post[]> {
  for await (const { firstLine, lines } of readLines(path)) {
    const posts: Post[] = [];
    for (const [index, text] of lines.entries()) {
      const wrong = whyNoPost(text);
      if (wrong === undefined) posts.push({ text, author: writer });
      else if (text.trim() !== '') throw new ImportFileError(path, firstLine + index, wrong);
    }
    yield posts;
  }
}

async function* readPostRows(file: PostsTable): AsyncGenerator<readonly Post[]> {
  let above = file.layout.rowsAbove;
  for await (const { rows, lineOf } of readRows(file.path, (file.pictures ?? file).layout)) {
    const posts: Post[] = [];
    for (let at = above; at < rows.length; at++) {
      const found = parseRow(rows[at]!, file);
      if (typeof found === 'string') throw new ImportFileError(file.path, lineOf(at), found);
      if (found !== undefined) posts.push(found.pictures ? { ...found, line: lineOf(at) } : found);
    }
    above = Math.max(0, above - rows.length);
    yield posts;
  }
}

/** The post in a row, what is wrong with it, or undefined where the row has none. */
function parseRow(row: Row, file: PostsTable): Post | string | undefined {
  const { layout, naming, writer } = file;
  if (isBlank(row)) return undefined;
  if (isHeaderAgain(row, layout.header)) return whyOtherHeader(row, layout.header!);
  // One word may well be a post, so it has to be spelled just as the header is.
  if (layout.separator === oneColumn && row[0]!.trim() === layout.header?.[0]!.trim()) return undefined;
  const details = file.details && parseDetailCells(row, file.details);
  if (typeof details === 'string') return details;
  if (details?.visibility === 'followers' && !hasAuthors(file))
    return 'this post is for followers, and the file does not say whose: name them with --author HANDLE';
  const width = (file.pictures ?? file).layout.header?.length ?? 1;
  if (!isBlank(row.slice(width)))
    return `the row has ${row.length} cells instead of ${width}: a text with a separator in it needs quotation marks around it`;
  const cell = row[file.text]?.trim() ?? '';
  const media = file.pictures && parsePictures(row, file.pictures);
  if (typeof media === 'string') return media;
  const alone = cell === '' || isMissingText(cell) ? media?.pictures : undefined;
  if (!alone && cell === '' && media?.otherMedia) return 'the post has no text, and names no picture whose file is beside the table';
  if (!alone && isMissingText(cell)) return `"${cell}" stands for a missing text: remove the rows without one`;
  const text = alone ? '' : withoutParagraphs(file.areEscaped ? unescaped(cell) : cell);
  const wrong = alone ? undefined : whyNoPost(text);
  if (wrong !== undefined) return wrong;
  const links = file.links === undefined ? {} : parseLinks(row, file.links);
  if (typeof links === 'string') return links;
  // A text is the same post with pictures and without. No text holds a NUL.
  const key = alone?.map(({ name }) => `\0${name}`).join('') ?? cell;
  const post = { text, ...(text !== key && { key }), ...links, ...media, ...(details && { details }) };
  if (file.author === undefined) return { ...post, author: writer };
  const author = parseUser(row[file.author], naming);
  return author === undefined ? whyNoUser(row[file.author], naming) : { ...post, author };
}

/** What keeps a text from being a post, or undefined. */
function whyNoPost(text: string): string | undefined {
  if (!isStorable(text)) return 'holds a NUL character or half an emoji, which no post can';
  const rejection = rejectionOfPostText(text);
  if (rejection === undefined) return undefined;
  return rejection === 'post-empty'
    ? 'the post has no character that one can see'
    : `too long for a post: at most ${limits.postGraphemesMax} characters and ${limits.postBytesMax} bytes`;
}
