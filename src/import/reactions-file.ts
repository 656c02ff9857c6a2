import { parseFileId } from './links.ts';
import { ImportFileError } from './text/import-file-error.ts';
import { columnName, findHeader, findRecords, isRepeatedHeader, type Layout, readRows, checkRepeatedHeader } from './text/layout.ts';
import { readText } from './text/lines.ts';
import { isBlank, type Row } from './text/rows.ts';
import { type FileUser, isRounded, type Naming, parseUser, quote, roundedNumberMessage, invalidUserMessage } from './users.ts';
import { checkMarks, excludedReason, type Excluded, type MarkColumn } from './columns/marks.ts';
import { skippedItem, type OnSkipped } from './skipped.ts';

export interface Reaction {
  readonly user: FileUser;
  /** The post's id in the posts file. */
  readonly post: string;
  readonly kind: 'like' | 'repost';
}

/** A table with a header. If it has no type column, every row is a like. */
export interface ReactionsFile {
  readonly path: string;
  readonly layout: Layout;
  readonly user: number;
  readonly post: number;
  readonly kind: number;
  readonly naming: Naming;
  readonly marks?: readonly MarkColumn[];
}

const userNames = ['user', 'username', 'handle', 'account', 'screen', 'author', 'liker', 'by'];
const postNames = ['post', 'tweet', 'status', 'message', 'toot', 'id'];
const kindNames = ['type', 'kind', 'action', 'reaction', 'interaction'];
const kinds: Readonly<Record<Reaction['kind'], RegExp>> = {
  like: /^(?:like[ds]?|fav(?:ou?rite[ds]?)?|heart)$/i,
  repost: /^(?:repost(?:ed|s)?|retweet(?:ed|s)?|rt|boost(?:ed|s)?|reblog(?:ged|s)?|share[ds]?)$/i,
};

/** @throws {ImportFileError} */
export async function openReactions(path: string, naming: Naming): Promise<ReactionsFile> {
  const layout = await findReactions(path);
  if (layout !== undefined) {
    const names = layout.header!.map(columnName);
    const columns = { user: findColumn(names, userNames), post: findColumn(names, postNames), kind: findColumn(names, kindNames) };
    return { path, layout, naming, ...columns };
  }
  const advice = 'add a header with the columns "user" and "post", and "type" if the file includes reposts';
  throw new ImportFileError(path, 1, `cannot find the user and post columns: ${advice}`);
}

async function findReactions(path: string): Promise<Layout | undefined> {
  const isHeader = (names: readonly string[]) => findColumn(names, userNames) >= 0 && findColumn(names, postNames) >= 0;
  const records = await findRecords(path);
  if (records !== undefined) return isHeader(records.header!.map(columnName)) ? records : undefined;
  for await (const { text } of readText(path)) return findHeader(text, isHeader);
  return undefined;
}

/** Returns the column of the first name that occurs in the header, or -1. */
function findColumn(header: readonly string[], names: readonly string[]): number {
  return header.indexOf(names.find((name) => header.includes(name)) ?? '\0');
}

/**
 * Yields batches in file order.
 * @throws {ImportFileError} at the first invalid row.
 */
export async function* readReactions(file: ReactionsFile, onSkipped?: OnSkipped): AsyncGenerator<readonly Reaction[]> {
  let rowsToSkip = file.layout.rowsAbove;
  for await (const { rows, lineOf } of readRows(file.path, file.layout)) {
    const reactions: Reaction[] = [];
    for (let at = rowsToSkip; at < rows.length; at++) {
      const found = parseRow(rows[at]!, file);
      if (typeof found === 'string') throw new ImportFileError(file.path, lineOf(at), found);
      if (found && 'excludedBy' in found)
        onSkipped?.(skippedItem(excludedReason('likes and reposts', found.excludedBy), `line ${lineOf(at)}`));
      else if (found !== undefined) reactions.push(found);
    }
    rowsToSkip = Math.max(0, rowsToSkip - rows.length);
    yield reactions;
  }
}

/** Returns the reaction, an error message, or undefined for a row to skip. */
function parseRow(row: Row, file: ReactionsFile): Reaction | Excluded | string | undefined {
  if (isBlank(row)) return undefined;
  if (isRepeatedHeader(row, file.layout.header)) return checkRepeatedHeader(row, file.layout.header!);
  const marked = checkMarks(row, file.marks);
  if (marked !== undefined) return marked;
  const user = parseUser(row[file.user], file.naming);
  if (user === undefined) return invalidUserMessage(row[file.user], file.naming);
  const post = parseFileId(row[file.post]);
  if (post === undefined) return 'expected a post id, but the cell is empty';
  if (isRounded(post)) return roundedNumberMessage(post);
  const word = file.kind < 0 ? 'like' : (row[file.kind]?.trim() ?? '');
  const kind = (['like', 'repost'] as const).find((each) => kinds[each].test(word));
  return kind === undefined ? `${quote(word)} is neither "like" nor "repost"` : { user, post, kind };
}
