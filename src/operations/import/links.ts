import { ImportFileError } from './text/import-file-error.ts';
import { isMissing } from './text/missing.ts';
import type { Row } from './text/rows.ts';
import { isRounded, plainNumber, roundedNumber } from './users.ts';

// Exports and research data give each post an id, and say by it what an answer answers and what a repost repeats.

/** Columns of a table of posts, where it has them. */
export interface LinkColumns {
  readonly id: number;
  readonly answers: number;
  readonly reposts: number;
  readonly quotes?: number;
}

/** What a row says: ids as the file has them. */
export interface Links {
  readonly id?: string;
  readonly answers?: string;
  readonly reposts?: string;
  readonly quotes?: string;
}

const ofPost = '(?: ?(?:status|tweet|post|message|toot))?';
const idName = /^(?:(?:post|tweet|status|message|toot) )?id(?: str)?$/;
const answersName = new RegExp(`^(?:in reply to|reply to|replied to|reply(?= id)|parent)${ofPost}(?: id)?(?: str)?$`);
const repostsName = new RegExp(`^(?:retweeted|retweet of|reposted|repost of|reblog of|reblogged)${ofPost}(?: id)?(?: str)?$`);
const quotesName = new RegExp(`^(?:quoted|quote of)${ofPost}(?: id)?(?: str)?$`);

/** Undefined unless the posts have ids. */
export function linkColumns(header: Row): LinkColumns | undefined {
  const names = header.map((cell) =>
    cell
      .trim()
      .replace(/([a-z])([A-Z])/g, '$1 $2')
      .toLowerCase()
      .replace(/[\s_.-]+/g, ' '),
  );
  const [id, answers, reposts] = [idName, answersName, repostsName].map((name) => names.findIndex((each) => name.test(each)));
  const quotes = names.findIndex((each) => quotesName.test(each));
  return id === undefined || id < 0 ? undefined : { id, answers: answers!, reposts: reposts!, ...(quotes >= 0 && { quotes }) };
}

/** The links in a row, or what is wrong with them. */
export function parseLinks(row: Row, columns: LinkColumns): Links | string {
  const links: { -readonly [Name in keyof Links]: string } = {};
  for (const name of ['id', 'answers', 'reposts'] as const) {
    const id = parseFileId(row[columns[name]]);
    if (id !== undefined && isRounded(id)) return roundedNumber(id);
    if (id !== undefined) links[name] = id;
  }
  // A quote of what does not stand above it is a post like any other.
  const quotes = parseFileId(row[columns.quotes ?? -1]);
  return quotes === undefined ? links : { ...links, quotes };
}

/** Of a post. Some programs have a word for none. */
export function parseFileId(cell: string | undefined): string | undefined {
  const id = plainNumber(cell?.trim() ?? '');
  return /^(?:|0|-1|null|none|nan|na)$/i.test(id) || isMissing(id) ? undefined : id;
}

/** Refuses a file in which a post stands below its answer: it was to be imported first. */
export function createOrderCheck(path: string): (links: Links) => void {
  const awaited = new Set<string>();
  const seen = new Set<string>();
  return ({ id, answers, reposts }) => {
    if (id !== undefined && awaited.has(id))
      throw new ImportFileError(
        path,
        undefined,
        `the post ${id} stands below what answers or repeats it: sort the file by time, the oldest first`,
      );
    for (const other of [answers, reposts]) if (other !== undefined && !seen.has(other)) awaited.add(other);
    if (id !== undefined) seen.add(id);
  };
}
