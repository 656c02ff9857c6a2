import type { UserName } from '../../model/types.ts';

/** An entry of a timeline whose post is kept elsewhere. */
export interface Entry {
  readonly cursor: string;
  readonly postId: string;
  readonly repostedBy: UserName | null;
  /** The posts that it hangs together with, in the order of their talk. */
  readonly group?: readonly Member[] | undefined;
}

export interface Member {
  readonly id: string;
  readonly parentId: string | undefined;
  /** Posts right above it that are left out. */
  readonly foldedIds: readonly string[];
}

/** What a timeline shows: each post once, at its newest place, with all who reposted it. */
export interface Row {
  readonly key: string;
  readonly postId: string;
  readonly reposters: readonly UserName[];
  /** It answers the row above. */
  readonly isInThread?: boolean;
  /** By the row below. */
  readonly hasReplyBelow?: boolean;
  /** What it answers stands further up. */
  readonly showsParentExcerpt?: boolean;
  readonly folded?: number;
}

/** Pages and entries come newest first. A page may end up empty. */
export function foldReposts(pages: readonly (readonly Entry[])[]): Row[][] {
  const reposters = new Map<string, UserName[]>();
  for (const { postId, repostedBy } of pages.flat()) {
    const names = reposters.get(postId) ?? [];
    if (repostedBy && !names.some(({ handle }) => handle === repostedBy.handle)) reposters.set(postId, [...names, repostedBy]);
  }
  // What a group has shown or left out does not come again, so older pages move nothing.
  const seen = new Set<string | undefined>();
  const rowsOf = ({ cursor, postId, group }: Entry): Row[] => {
    if (seen.has(postId)) return [];
    const members = group?.filter(({ id }) => !seen.has(id)) ?? [{ id: postId, parentId: undefined, foldedIds: [] }];
    return members.map(({ id, parentId, foldedIds }, at) => {
      const row = { key: id === postId ? cursor : `${cursor} ${id}`, postId: id, reposters: reposters.get(id) ?? [] };
      const showsParentExcerpt = seen.has(parentId);
      for (const each of [id, ...foldedIds]) seen.add(each);
      if (!group) return row;
      const isInThread = at > 0 && members[at - 1]!.id === parentId;
      return {
        ...row,
        isInThread,
        hasReplyBelow: members[at + 1]?.parentId === id,
        showsParentExcerpt,
        folded: showsParentExcerpt ? 0 : foldedIds.length,
      };
    });
  };
  return pages.map((page) => page.flatMap(rowsOf));
}
