import { normalizeName } from '../text/cells.ts';
import { findMark } from '../text/row-marks.ts';
import { suggestDateColumn } from './columns/dates.ts';
import { columnName, findHeader, isCommentOrBlank, type Layout, separators, withSpaces } from './text/layout.ts';
import { isBlank, type Row } from './text/rows.ts';

/** Finds the header of a table of posts in the beginning of its file. */
export function findPostsHeader(text: string): Layout | undefined {
  const candidates = isQuotedHeader(text) ? withSpaces : separators;
  // A title such as "Posts" is a possible header too, so a certain one goes first.
  return findHeader(text, isCertainHeader, candidates) ?? findHeader(text, isPossibleHeader, candidates);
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
export const authorNames = 'author user username handle screen account writer sender from by'.split(' ');
/** Used only if no column matches `authorNames`. */
export const fallbackAuthorNames = ['name', 'nickname', 'nick'];
/** Nested JSON fields, such as `user.screen_name`. */
export const handleNames = /^(?:author|user|account) (?:username|screen name|acct|handle)$/;

export function textColumn(names: readonly string[]): number {
  return names.indexOf(textNames.find((name) => names.includes(name)) ?? textNames[0]!);
}

/** R writes headers as quoted, space-separated cells. Unquoted, they would look like an ordinary sentence. */
function isQuotedHeader(text: string): boolean {
  return /^"[^"\n]*"(?: "[^"\n]*")+\n/.test(text);
}

/** What a column with this name would hold, or undefined for an unknown name. */
export function columnKind(cell: string): 'id' | 'text' | 'author' | 'date' | 'mark' | undefined {
  // A mark is recognized by one word, which a sentence can contain too.
  if (cell.length > 40 || cell.trim().split(' ').length > 2) return undefined;
  const name = columnName(cell);
  if (name === 'id') return 'id';
  if (textNames.includes(name)) return 'text';
  if ([...authorNames, ...fallbackAuthorNames].includes(name) || handleNames.test(normalizeName(cell))) return 'author';
  if (suggestDateColumn({ header: [cell], first: undefined })) return 'date';
  return findMark(cell) && 'mark';
}

/** "Text, post, repeat" has two known names, but only one kind. */
export const countColumnKinds = (cells: Row): number => new Set(cells.flatMap((cell) => columnKind(cell) ?? [])).size;

const countFilled = (row: Row): number => row.filter((cell) => cell.trim() !== '').length;
const isTitle = (row: Row): boolean => isCommentOrBlank(row) || countFilled(row) === 1;

function isCertainHeader(names: readonly string[], rows: readonly Row[], at: number): boolean {
  if (textColumn(names) < 0 || countColumnKinds(rows[at]!) < 2) return false;
  const above = rows.slice(0, at);
  // A title can contain the separator. It differs from data in being narrower than the header, and set apart from it.
  return above.every((row) => isTitle(row) || (countFilled(row) < countFilled(names) && isBlank(above.at(-1)!)));
}

function isPossibleHeader(names: readonly string[], rows: readonly Row[], at: number): boolean {
  const text = textColumn(names);
  if (text < 0) return false;
  const above = rows.slice(0, at);
  // A title is followed by a blank row. Without one, the line "text" could be a post.
  if (names.length === 1) return at === 0 || isCommentOrBlank(above.at(-1)!);
  const next = rows.slice(at + 1).find((row) => !isBlank(row));
  if (next === undefined) return above.every(isCommentOrBlank);
  // A spreadsheet pads the title "Posts" to the width of the table below it.
  if (countFilled(names) === 1 && !isBlank(next.slice(text + 1))) return false;
  // A post such as "Text, call or write" has spaces after its commas, and the next line is unlikely to have as many cells.
  return above.every(isTitle) && (next.length >= names.length || !rows[at]!.some((cell) => cell.startsWith(' ')));
}
