import type { UserName } from '../../model/types.ts';

/** A timeline entry. The post itself is in the post cache. */
export interface Entry {
  readonly cursor: string;
  readonly postId: string;
  readonly repostedBy: UserName | null;
  /** The posts of the same thread that are shown together with this one, in thread order. */
  readonly group?: readonly Member[] | undefined;
}

export interface Member {
  readonly id: string;
  readonly parentId: string | undefined;
  /** The collapsed posts directly above this one. */
  readonly foldedIds: readonly string[];
}

/** A displayed post. Each post appears once, at its newest position, with everyone who reposted it. */
export interface Row {
  readonly key: string;
  readonly postId: string;
  readonly reposters: readonly UserName[];
  /** Whether this post replies to the row above. */
  readonly isInThread?: boolean;
  readonly hasReplyBelow?: boolean;
  /** Whether the parent appears further up the timeline. */
  readonly showsParentExcerpt?: boolean;
  readonly folded?: number;
}

/** Pages and entries come newest first. A page may end up empty. */
export function buildRows(pages: readonly (readonly Entry[])[]): Row[][] {
  const reposters = new Map<string, UserName[]>();
  for (const { postId, repostedBy } of pages.flat()) {
    const names = reposters.get(postId) ?? [];
    if (repostedBy && !names.some(({ handle }) => handle === repostedBy.handle)) reposters.set(postId, [...names, repostedBy]);
  }
  // Skip posts that an earlier group showed or collapsed, so that loading older pages does not shift existing rows.
  const seen = new Set<string | undefined>();
  const toRows = ({ cursor, postId, group }: Entry): Row[] => {
    if (seen.has(postId)) return [];
    const members = group?.filter(({ id }) => !seen.has(id)) ?? [{ id: postId, parentId: undefined, foldedIds: [] }];
    return members.map(({ id, parentId, foldedIds }, index) => {
      const row = { key: id === postId ? cursor : `${cursor} ${id}`, postId: id, reposters: reposters.get(id) ?? [] };
      const showsParentExcerpt = seen.has(parentId);
      for (const each of [id, ...foldedIds]) seen.add(each);
      if (!group) return row;
      const isInThread = index > 0 && members[index - 1]!.id === parentId;
      return {
        ...row,
        isInThread,
        hasReplyBelow: members[index + 1]?.parentId === id,
        showsParentExcerpt,
        folded: showsParentExcerpt ? 0 : foldedIds.length,
      };
    });
  };
  return pages.map((page) => page.flatMap(toRows));
}
