import { parseFileId } from './links.ts';
import { ImportFileError } from './text/import-file-error.ts';
import { columnName, findHeader, findRecords, isHeaderAgain, type Layout, readRows, whyOtherHeader } from './text/layout.ts';
import { readText } from './text/lines.ts';
import { isBlank, type Row } from './text/rows.ts';
import { type FileUser, isRounded, type Naming, parseUser, quote, roundedNumber, whyNoUser } from './users.ts';

/** Who likes or reposts what. */
export interface Reaction {
  readonly user: FileUser;
  /** The id of the post, as the posts file has it. */
  readonly post: string;
  readonly kind: 'like' | 'repost';
}

/** A table with a header. Without a column for the kind, all are likes. */
export interface ReactionsFile {
  readonly path: string;
  readonly layout: Layout;
  readonly user: number;
  readonly post: number;
  readonly kind: number;
  readonly naming: Naming;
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
  const cure = 'write a header with "user", "post" and, for more than likes, "type" above the columns';
  throw new ImportFileError(path, 1, `this does not say who likes which post: ${cure}`);
}

async function findReactions(path: string): Promise<Layout | undefined> {
  const isHeader = (names: readonly string[]) => findColumn(names, userNames) >= 0 && findColumn(names, postNames) >= 0;
  const records = await findRecords(path);
  if (records !== undefined) return isHeader(records.header!.map(columnName)) ? records : undefined;
  for await (const { text } of readText(path)) return findHeader(text, isHeader);
  return undefined;
}

/** The column with the first of these names that there is. */
function findColumn(header: readonly string[], names: readonly string[]): number {
  return header.indexOf(names.find((name) => header.includes(name)) ?? '\0');
}

/** In batches, in the order of the file. @throws {ImportFileError} at the first row that is no reaction */
export async function* readReactions(file: ReactionsFile): AsyncGenerator<readonly Reaction[]> {
  let above = file.layout.rowsAbove;
  for await (const { rows, lineOf } of readRows(file.path, file.layout)) {
    const reactions: Reaction[] = [];
    for (let at = above; at < rows.length; at++) {
      const found = parseRow(rows[at]!, file);
      if (typeof found === 'string') throw new ImportFileError(file.path, lineOf(at), found);
      if (found !== undefined) reactions.push(found);
    }
    above = Math.max(0, above - rows.length);
    yield reactions;
  }
}

/** The reaction in a row, what is wrong with it, or undefined where the row has none. */
function parseRow(row: Row, file: ReactionsFile): Reaction | string | undefined {
  if (isBlank(row)) return undefined;
  if (isHeaderAgain(row, file.layout.header)) return whyOtherHeader(row, file.layout.header!);
  const user = parseUser(row[file.user], file.naming);
  if (user === undefined) return whyNoUser(row[file.user], file.naming);
  const post = parseFileId(row[file.post]);
  if (post === undefined) return 'a cell is empty where the id of a post should stand';
  if (isRounded(post)) return roundedNumber(post);
  const word = file.kind < 0 ? 'like' : (row[file.kind]?.trim() ?? '');
  const kind = (['like', 'repost'] as const).find((each) => kinds[each].test(word));
  return kind === undefined ? `${quote(word)} is neither "like" nor "repost"` : { user, post, kind };
}
