import { ImportFileError } from './text/import-file-error.ts';
import { isMissing } from '../text/cells.ts';
import type { Row } from './text/rows.ts';
import { isRounded, plainNumber, quote, roundedNumberMessage } from './users.ts';

// Exports and research data sets give each post an id, which replies, reposts and quotes refer to.

/** Column indexes, or -1 for a missing column. */
export interface LinkColumns {
  readonly id: number;
  readonly replyTo: number;
  readonly reposts: number;
  readonly quotes?: number;
}

/** The ids in a row, as they appear in the file. */
export interface Links {
  readonly id?: string;
  readonly replyTo?: string;
  readonly reposts?: string;
  readonly quotes?: string;
}

const postSuffix = '(?: ?(?:status|tweet|post|message|toot))?';
const idName = /^(?:(?:post|tweet|status|message|toot) )?id(?: str)?$/;
const replyToName = new RegExp(`^(?:in reply to|reply to|replied to|reply(?= id)|parent)${postSuffix}(?: id)?(?: str)?$`);
const repostsName = new RegExp(`^(?:retweeted|retweet of|reposted|repost of|reblog of|reblogged)${postSuffix}(?: id)?(?: str)?$`);
const quotesName = new RegExp(`^(?:quoted|quote of)${postSuffix}(?: id)?(?: str)?$`);

/** Undefined unless the posts have ids. */
export function linkColumns(header: Row): LinkColumns | undefined {
  const names = header.map((cell) =>
    cell
      .trim()
      .replace(/([a-z])([A-Z])/g, '$1 $2')
      .toLowerCase()
      .replace(/[\s_.-]+/g, ' '),
  );
  const [id, replyTo, reposts] = [idName, replyToName, repostsName].map((name) => names.findIndex((each) => name.test(each)));
  const quotes = names.findIndex((each) => quotesName.test(each));
  return id === undefined || id < 0 ? undefined : { id, replyTo: replyTo!, reposts: reposts!, ...(quotes >= 0 && { quotes }) };
}

/** Returns the links in a row, or an error message. */
export function parseLinks(row: Row, columns: LinkColumns): Links | string {
  const links: { -readonly [Name in keyof Links]: string } = {};
  for (const name of ['id', 'replyTo', 'reposts'] as const) {
    const id = parseFileId(row[columns[name]]);
    if (id !== undefined && isRounded(id)) return roundedNumberMessage(id);
    if (id !== undefined) links[name] = id;
  }
  // A quote of a post that does not appear earlier in the file is imported as an ordinary post.
  const quotes = parseFileId(row[columns.quotes ?? -1]);
  return quotes === undefined ? links : { ...links, quotes };
}

/** Parses a post id. Placeholders such as "null" and "NA" yield undefined. */
export function parseFileId(cell: string | undefined): string | undefined {
  // A Japanese or Chinese keyboard types full-width digits.
  const id = plainNumber(cell?.trim().normalize('NFKC') ?? '');
  return /^(?:|0|-1|null|none|nan|na)$/i.test(id) || isMissing(id) ? undefined : id;
}

/** Rejects a file in which a post comes after a reply to it or a repost of it, because posts are imported in file order. */
export function createOrderCheck(path: string): (links: Links) => void {
  const forwardReferences = new Set<string>();
  const seen = new Set<string>();
  return ({ id, replyTo, reposts }) => {
    if (id !== undefined && forwardReferences.has(id)) throw misplacedPost(path, id);
    for (const other of [replyTo, reposts]) if (other !== undefined && !seen.has(other)) forwardReferences.add(other);
    if (id !== undefined) seen.add(id);
  };
}

/** Rejects a file whose rows disagree about who may read a post, because their order does not show which one is current. */
export function createRepeatedIdCheck(path: string): (id: string | undefined, audience: string) => void {
  const audiences = new Map<string, string>();
  return (id, audience) => {
    if (id === undefined) return;
    if ((audiences.get(id) ?? audience) !== audience)
      throw new ImportFileError(
        path,
        undefined,
        `the rows with the id ${quote(id)} disagree about whether the post is public: remove the outdated row, or give different posts different ids`,
      );
    audiences.set(id, audience);
  };
}

export function misplacedPost(path: string, id: string): ImportFileError {
  return new ImportFileError(
    path,
    undefined,
    `post ${id} appears after a reply to it or a repost of it: sort the file by time, oldest first`,
  );
}

/** Compares ids numerically. Later posts have greater ids. */
export function compareIds(one: string, other: string): number {
  return one.length - other.length || (one < other ? -1 : 1);
}
