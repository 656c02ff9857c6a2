import { comparePositions } from '../../../events/position.ts';
import type { Connection } from '../../../gateway/connections.ts';
import type { Context } from '../../model/context.ts';
import type { PostId } from '../../model/values/post-id.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { hidesIn, noRules } from '../../graph/filters/rules.ts';
import { ancestorsMax, ancestorsFromCache, ancestorsFromDatabase } from './page-ancestors.ts';

// Groups the posts of a page by thread. Each group takes the place of its newest post. Entries and cursors do not change.

type PostEdge = Connection<PostRow>['edges'][number];

export interface GroupedPost {
  readonly node: PostRow;
  /** Null for an ancestor that was included for context. */
  readonly edge: PostEdge | null;
  startsGroup: boolean;
  /** The ancestors that the page omits, nearest first. */
  readonly foldedIds: PostId[];
}

export async function groupPage({ edges, pageInfo }: Connection<PostRow>, context: Context, publicOnly: boolean): Promise<GroupedPost[]> {
  const posts = new Map<PostId, GroupedPost>();
  const add = (node: PostRow, edge: PostEdge | null) => {
    if (!posts.has(node.id)) posts.set(node.id, { node, edge, startsGroup: false, foldedIds: [] });
  };
  for (const edge of edges) add(edge.node, edge);
  const orphans = edges.map(({ node }) => node).filter(({ inReplyTo }) => inReplyTo !== null && !posts.has(inReplyTo));
  const { mutedWords } = context.services;
  const rules = orphans.length === 0 ? noRules : await mutedWords.rulesFor(context.viewerId, pageInfo.position);
  const parents = new Map<PostId, PostId | null>();
  const { cache } = context.loaders;
  const ancestors =
    orphans.length === 0
      ? []
      : await (cache ? ancestorsFromCache(orphans, cache, context.viewerId) : ancestorsFromDatabase(orphans, context));
  for (const { id, parentId, included } of ancestors) {
    parents.set(id, parentId);
    if (!included || (publicOnly && included.unlisted)) continue;
    if (!hidesIn(publicOnly ? 'public' : 'home', mutedWords.match(included, context.viewerId, rules))) add(included, null);
  }
  // Prime the loader, so that resolving `inReplyTo` needs no extra query.
  for (const { node } of cache ? [] : edges)
    if (node.inReplyTo && posts.has(node.inReplyTo)) context.loaders.posts.prime(node.inReplyTo, posts.get(node.inReplyTo)!.node);
  return orderByThread(posts, parents);
}

/** `posts` is ordered newest first. `parents` maps the ancestors that may connect them to their own parents. */
function orderByThread(posts: ReadonlyMap<PostId, GroupedPost>, parents: ReadonlyMap<PostId, PostId | null>): GroupedPost[] {
  const parentOf = new Map<GroupedPost, GroupedPost>();
  const childrenOf = new Map<GroupedPost, GroupedPost[]>();
  const rootOf = (post: GroupedPost): GroupedPost => (parentOf.has(post) ? rootOf(parentOf.get(post)!) : post);
  for (const post of posts.values()) {
    let id = post.node.inReplyTo;
    for (; id !== null && !posts.has(id) && parents.has(id) && post.foldedIds.length < ancestorsMax; id = parents.get(id)!)
      post.foldedIds.push(id);
    const parent = id === null ? undefined : posts.get(id);
    // Imported replies can form a cycle.
    if (parent === undefined || rootOf(parent) === post) continue;
    parentOf.set(post, parent);
    childrenOf.set(parent, [...(childrenOf.get(parent) ?? []), post]);
  }
  const ordered: GroupedPost[] = [];
  const walk = (post: GroupedPost) => {
    ordered.push(post);
    for (const reply of childrenOf.get(post)?.toSorted(authorFirst) ?? []) walk(reply);
  };
  for (const post of posts.values()) {
    const root = rootOf(post);
    if (root.startsGroup) continue;
    root.startsGroup = true;
    walk(root);
  }
  return ordered;
}

/** An author's own continuation comes before replies by others, and older replies come before newer ones. */
function authorFirst({ node: a }: GroupedPost, { node: b }: GroupedPost): number {
  return Number(b.author.id === b.parentAuthorId) - Number(a.author.id === a.parentAuthorId) || comparePositions(a.position, b.position);
}
