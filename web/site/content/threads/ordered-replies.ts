import { signal, type ReadonlySignal } from '@preact/signals';
import { execute, type ApiError } from '../../../base/api.ts';
import { moreRepliesQuery, type ThreadLine } from './operations.generated.ts';
import { orderedRepliesQuery, threadOutlineQuery } from './ordered-replies.generated.ts';
import { branchesOf, withMissing, type TreeNode } from './reply-tree.ts';

// A branch is a direct reply with its descendants. The API orders only the direct replies that the viewer can see, so the branches that
// start with a placeholder follow all others. A branch keeps its place once it is shown, even if a later ranking differs.

/** With its first descendants, a page must stay within the limit on query complexity. */
const branchesPerPage = 15;
const descendantsAtFirst = 5;
const descendantsPerPage = 50;
/** Each takes a request of its own. */
const placeholdersPerPage = 5;
const outlinePageSize = 500;

/** Loads the branches of a post, newest or best first. */
export interface OrderedReplies {
  /** For each branch that has more replies, by the id of its first line: the last line that a query loaded. */
  readonly unfinished: ReadonlySignal<ReadonlyMap<string, string>>;
  hasMore(): boolean;
  /** Returns the lines of further branches, and possibly those of known ones. */
  readNext(): Promise<ThreadLine[]>;
  /** Starts again from the first page, and returns at least as many branches as were loaded before. */
  readAgain(): Promise<ThreadLine[]>;
  /** Returns the lines of an unfinished branch that follow `after`. */
  readBranch(start: TreeNode, after: string): Promise<ThreadLine[]>;
  /** Sorts the branches of the post's descendants. One that no query has returned counts as the newest, and the viewer's own comes first. */
  arrange<Line extends TreeNode>(below: readonly Line[]): Line[];
}

interface Options {
  readonly url: string;
  readonly order: 'NEWEST' | 'BEST';
  readonly isKnown: (id: string) => boolean;
  readonly isByViewer: (id: string) => boolean;
  /** Throws if the post is gone. */
  readonly requirePost: <Found>(result: { readonly postByUrl: Found | null }) => Found;
}

/** The first line of a branch and its first descendants, with one more of them than is shown, if there is one. */
type Branch = readonly [ThreadLine, ...ThreadLine[]];

export function createOrderedReplies({ url, order, isKnown, isByViewer, requirePost }: Options): OrderedReplies {
  const unfinished = signal<ReadonlyMap<string, string>>(new Map());
  /** The ids of the branches, in the order in which they are shown. */
  let shown: readonly string[] = [];
  /** The ids of the branches from the first page up to the cursor. */
  let read: string[] = [];
  let loadedCount = 0;
  let cursor: string | null = null;
  /** The placeholders whose branches remain to be read. It is undefined until the direct replies have ended. */
  let placeholders: ThreadLine[] | undefined;

  const hasMore = () => placeholders?.length !== 0;

  function restart(): void {
    [read, cursor, placeholders] = [[], null, undefined];
  }

  async function readPagesWhile(isWanted: () => boolean): Promise<ThreadLine[]> {
    const branches = new Map<string, Branch>();
    do for (const branch of await readPage()) branches.set(branch[0].id, branch);
    while (hasMore() && isWanted());
    loadedCount = read.length;
    shown = order === 'NEWEST' ? withMissing(shown, read) : [...new Set([...shown, ...read])];
    return [...branches.values()].flatMap(shorten);
  }

  async function readPage(): Promise<Branch[]> {
    const branches = placeholders ? [] : await readReplies();
    for (const line of placeholders?.splice(0, placeholdersPerPage) ?? []) {
      branches.push([line, ...(await readDescendants(line, line.id, descendantsAtFirst + 1))]);
      read.push(line.id);
    }
    return branches;
  }

  async function readReplies(): Promise<Branch[]> {
    const variables = { url, order, first: branchesPerPage, after: cursor, firstBelow: descendantsAtFirst + 1 };
    const { edges, pageInfo } = requirePost(await execute(orderedRepliesQuery, variables)).replies;
    read.push(...edges.map(({ node }) => node.line.id));
    cursor = pageInfo.endCursor ?? cursor;
    if (!pageInfo.hasNextPage) placeholders = await findPlaceholders();
    return edges.map(({ node }) => [node.line, ...node.linesBelow]);
  }

  /** Returns those that have replies. */
  async function findPlaceholders(): Promise<ThreadLine[]> {
    const outline = await readOutline(null);
    return branchesOf(outline).flatMap(([line, reply]) => (reply && !line.post && !read.includes(line.id) ? { ...line, post: null } : []));
  }

  async function readOutline(after: string | null): Promise<(Omit<ThreadLine, 'post'> & { readonly post: object | null })[]> {
    const { linesBelow } = requirePost(await execute(threadOutlineQuery, { url, first: outlinePageSize, after }));
    return [...linesBelow, ...(linesBelow.length < outlinePageSize ? [] : await readOutline(linesBelow.at(-1)!.id))];
  }

  async function readDescendants(start: TreeNode, after: string, first: number): Promise<ThreadLine[]> {
    const { linesBelow } = requirePost(await execute(moreRepliesQuery, { url, first, after }));
    const end = linesBelow.findIndex(({ parentId }) => parentId === start.parentId);
    return linesBelow.slice(0, end < 0 ? first : end);
  }

  function shorten(branch: Branch): ThreadLine[] {
    const lines = branch.slice(0, 1 + descendantsAtFirst);
    const next = branch[lines.length];
    if (next && !isKnown(next.id)) setUnfinished(branch[0].id, lines.at(-1)!.id);
    return lines;
  }

  function setUnfinished(id: string, after: string | undefined): void {
    const next = new Map(unfinished.peek());
    if (after) next.set(id, after);
    else next.delete(id);
    unfinished.value = next;
  }

  return {
    unfinished,
    hasMore,
    readNext() {
      const known = new Set(shown);
      const isNothingNew = () => read.every((id) => known.has(id));
      return readPagesWhile(isNothingNew).catch((error: ApiError) => {
        if (error.code !== 'CURSOR_TOO_OLD') throw error;
        restart();
        return readPagesWhile(isNothingNew);
      });
    },
    readAgain() {
      restart();
      return readPagesWhile(() => read.length < loadedCount);
    },
    async readBranch(start, after) {
      const lines = await readDescendants(start, after, descendantsPerPage);
      setUnfinished(start.id, lines[descendantsPerPage - 1]?.id);
      return lines;
    },
    arrange(below) {
      const branches = new Map(branchesOf(below).map((branch) => [branch[0].id, branch]));
      const known = new Set(shown);
      const arrived = [...branches.keys()].filter((id) => !known.has(id));
      shown = [...arrived.filter((id) => order === 'NEWEST' || isByViewer(id)).toReversed(), ...shown];
      return [...new Set([...shown, ...arrived])].flatMap((id) => branches.get(id) ?? []);
    },
  };
}
