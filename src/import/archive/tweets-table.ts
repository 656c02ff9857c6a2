import { normalizeName } from '../../text/cells.ts';
import { parseTime } from '../columns/dates.ts';
import { readConventions } from '../columns/conventions.ts';
import type { Folder } from '../folders/folder.ts';
import { parseFileId } from '../links.ts';
import { emptyAccount } from '../personal/archived-account.ts';
import { findDetailColumns, isFilled, parseDetailCells } from '../post-details.ts';
import { ImportFileError } from '../text/import-file-error.ts';
import type { InputFile } from '../text/input-file.ts';
import { findHeader, isRepeatedHeader, checkRepeatedHeader, type Layout } from '../text/layout.ts';
import { readFirstLines } from '../text/lines.ts';
import { isBlank, readCells, type Row } from '../text/rows.ts';
import { isRounded, quote, roundedNumberMessage } from '../users.ts';
import { type Archive, type ArchivedPost, skipReasons } from './archived-post.ts';
import { checkFields } from './check-fields.ts';
import { LongTweets } from './long-tweets.ts';
import type { ReadContext } from './reading.ts';
import { parseTweet, shortLink, tweetUrl } from './tweet.ts';

// Until 2019, a Twitter archive had its tweets in `tweets.csv`. It names neither its owner nor whether the account was protected.

const requiredColumns = ['tweet id', 'in reply to status id', 'timestamp', 'text', 'retweeted status id'];
const knownColumns = new Set([
  ...requiredColumns,
  'in reply to user id',
  'source',
  'retweeted status user id',
  'retweeted status timestamp',
  'expanded urls',
]);

/** Returns undefined unless the file has the header of Twitter's `tweets.csv`. */
export async function findTweetsHeader(file: InputFile): Promise<Layout | undefined> {
  const isHeader = (row: Row) => requiredColumns.every((name) => row.map(normalizeName).includes(name));
  return findHeader(await readFirstLines(file), (_, rows, at) => isHeader(rows[at]!));
}

/** @throws {ImportFileError} */
export async function readTweetsTable(folder: Folder, file: InputFile, layout: Layout, context: ReadContext): Promise<Archive> {
  const header = layout.header!;
  const parseRow = createRowParser(folder, file, header, { ...context, conventions: await readConventions(file, layout, context) });
  const posts = new Map<string, ArchivedPost>();
  let rowsAbove = layout.rowsAbove;
  for await (const { rows, lineOf } of readCells(file, layout.separator)) {
    context.signal.throwIfAborted();
    context.count(rows.length);
    for (const [at, row] of rows.entries()) {
      if (rowsAbove-- > 0 || isBlank(row)) continue;
      const post = isRepeatedHeader(row, header) ? checkRepeatedHeader(row, header) : parseRow(row);
      if (typeof post === 'string') throw new ImportFileError(file, lineOf(at), post);
      if (post === undefined) continue;
      if ((posts.get(post.id) ?? post).tableKey !== post.tableKey)
        throw new ImportFileError(file, lineOf(at), `two tweets have the id ${post.id}: import the file as Twitter wrote it`);
      posts.set(post.id, context.retain(file, post));
    }
  }
  return {
    folder,
    network: 'twitter',
    server: 'twitter.com',
    username: undefined,
    posts: [...posts.values()],
    account: emptyAccount,
    leftOut: [],
  };
}

/** The parser returns a post or an error message. Columns that someone has added count as they do in any table. */
function createRowParser(folder: Folder, file: InputFile, header: Row, reading: ReadContext): (row: Row) => ArchivedPost | string {
  const names = header.map(normalizeName);
  const columns = findDetailColumns(header);
  const detailColumns = Object.values<readonly number[]>(columns ?? {}).flat();
  const known = new Set(header.filter((name, at) => name === '' || knownColumns.has(names[at]!) || detailColumns.includes(at)));
  const noLongTweets = new LongTweets();
  return (row) => {
    if (!isBlank(row.slice(header.length)))
      return `the row has ${row.length} cells instead of ${header.length}: put quotation marks around any text that contains the separator`;
    const cell = (name: string) => row[names.indexOf(name)]?.trim() ?? '';
    const [id, text, time] = [parseFileId(cell('tweet id')), cell('text'), parseTime(cell('timestamp'))];
    if (isRounded(cell('tweet id'))) return roundedNumberMessage(cell('tweet id'));
    if (id === undefined) return 'the row has no tweet_id: complete it, or remove it';
    if (!(time >= 0))
      return `${quote(cell('timestamp'))} is not a date such as 2015-03-04 10:00:00 +0000: import the file as Twitter wrote it`;
    const details = columns && parseDetailCells(row, columns);
    if (typeof details === 'string') return details;
    const tweet = {
      id_str: id,
      full_text: text,
      created_at: new Date(time).toISOString(),
      in_reply_to_status_id_str: parseFileId(cell('in reply to status id')),
      entities: { urls: pairLinks(text, cell('expanded urls')) },
    };
    const fields = Object.fromEntries(header.map((name, at) => [name, row[at] ?? '']));
    const leftOut = isFilled(cell('retweeted status id')) ? skipReasons.repost : checkFields(fields, known, file, reading);
    const statesAudience = [...(columns?.visibility ?? []), ...(columns?.protected ?? [])].some((at) => isFilled(row[at]));
    return {
      ...parseTweet(tweet, folder, noLongTweets)!,
      time,
      url: tweetUrl(id),
      tableKey: text,
      ...(details && { details }),
      ...(leftOut && { leftOut }),
      ...(!statesAudience && { lacksAudience: true }),
    };
  };
}

/** The cell lists the targets in the order of the text, and repeats that of a link to several photos. */
function pairLinks(text: string, cell: string): { readonly url: string; readonly expanded_url: string }[] {
  const links = [...new Set(text.match(shortLink))];
  const targets = [...new Set(cell.split(/,(?=https?:)/).filter(isFilled))];
  return targets.length === links.length ? links.map((url, at) => ({ url, expanded_url: targets[at]! })) : [];
}
