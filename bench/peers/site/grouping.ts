import { ancestorsOf, numberOf, type EntryRow, type PostRow } from './site-peer.ts';
import { postView } from './views.ts';

interface Grouped {
  readonly row: PostRow;
  readonly node: object;
  readonly foldedIds: string[];
  readonly replies: Grouped[];
  parent: Grouped | undefined;
  startsGroup: boolean;
}

/** How many ancestors the website shows with a reply. The author's own posts directly above it do not count. */
const includedMax = 2;

/** Implements `PostConnection.grouped`. It calls `read` only if the page has a reply without its parent. */
export async function groupByThread(
  entries: readonly EntryRow[],
  read: (numbers: readonly string[]) => Promise<readonly PostRow[]>,
): Promise<readonly object[]> {
  const shown = new Map<string, Grouped>();
  const show = (row: PostRow) =>
    shown.set(numberOf(row.path), { row, node: postView(row), foldedIds: [], replies: [], parent: undefined, startsGroup: false });
  entries.forEach(show);

  const orphans = entries.filter(({ parent_id, path }) => parent_id !== null && !shown.has(ancestorsOf(path)[0]!));
  const found = orphans.length === 0 ? [] : await read([...new Set(orphans.flatMap(({ path }) => ancestorsOf(path)))]);
  const ancestors = new Map(found.map((row) => [numberOf(row.path), row]));
  for (const { path, author_id } of orphans.filter(({ reposter_handle }) => reposter_handle === null)) {
    let steps = 0;
    for (const row of ancestorsOf(path).map((number) => ancestors.get(number)!)) {
      if (steps > 0 || row.author_id !== author_id) steps += 1;
      if (steps <= includedMax && !shown.has(numberOf(row.path))) show(row);
    }
  }

  for (const post of shown.values()) {
    if (post.row.parent_id === null) continue;
    for (const number of ancestorsOf(post.row.path)) {
      post.parent = shown.get(number);
      if (post.parent) break;
      post.foldedIds.push(ancestors.get(number)!.id);
    }
    post.parent?.replies.push(post);
  }

  const ordered: Grouped[] = [];
  const walk = (post: Grouped) => {
    ordered.push(post);
    post.replies.toSorted(authorFirst).forEach(walk);
  };
  for (let root of shown.values()) {
    while (root.parent) root = root.parent;
    if (!root.startsGroup) walk(root);
    root.startsGroup = true;
  }
  return ordered;
}

const continues = ({ row }: Grouped) => Number(row.author_id === row.parent_author_id);
const authorFirst = (a: Grouped, b: Grouped) => continues(b) - continues(a) || (numberOf(a.row.path) < numberOf(b.row.path) ? -1 : 1);
