import type { UserName } from '../../model/types.ts';

/** A timeline entry. The post itself is in the post cache. */
export interface Entry {
  readonly cursor: string;
  readonly postId: string;
  readonly repostedBy: UserName | null;
  /** The posts of the same thread that are shown together with this one, in thread order. */
  readonly group?: readonly Member[] | undefined;
  /** The parent of a reply in a channel. Only a grouped timeline sets it. */
  readonly repliesTo?: string | undefined;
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
  /** The post whose page has the replies that are left out above this one. */
  readonly allRepliesAt?: string | undefined;
}

/** A busy thread in a channel shows only its newest replies. */
const repliesShownMax = 3;

/** Returns a function that names an entry's thread, as far as the entries before it reveal. `Post.threadId` would cost each page a query. */
export function createThreadFinder(): (entry: Entry) => string {
  const threads = new Map<string, string>();
  return ({ postId, repliesTo = postId, group = [] }) => {
    const ids = [postId, repliesTo, ...group.flatMap(({ id, foldedIds }) => [id, ...foldedIds])];
    const thread = threads.get(ids.find((id) => threads.has(id))!) ?? postId;
    for (const id of ids) threads.set(id, thread);
    return thread;
  };
}

type Shortened = Entry & { readonly isShortened?: boolean };

/** Each page depends only on the newer ones, so that loading another does not shift existing rows. */
function shortenThreads(pages: readonly (readonly Entry[])[]): Shortened[][] {
  const threadOf = createThreadFinder();
  /** The replies that each thread shows, oldest first. */
  const shown = new Map<string, string[]>();
  const fits = (entry: Entry) => {
    const thread = threadOf(entry);
    const replies = shown.get(thread) ?? [];
    if (!entry.repliesTo || replies.includes(entry.postId)) return true;
    return replies.length < repliesShownMax && shown.set(thread, [entry.postId, ...replies]);
  };
  const shorten = (entry: Entry): Shortened => {
    const { group } = entry;
    const replies = shown.get(threadOf(entry));
    if (!group || replies?.length !== repliesShownMax) return entry;
    const ids = [...group.filter(({ parentId }) => !parentId).map(({ id }) => id), ...replies];
    const members = ids.flatMap((id) => group.filter((member) => member.id === id));
    return { ...entry, group: members.map((member) => ({ ...member, foldedIds: [] })), isShortened: true };
  };
  return pages.map((page) => page.filter(fits).map(shorten));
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
  const toRows = ({ cursor, postId, group, isShortened }: Shortened): Row[] => {
    if (seen.has(postId)) return [];
    const members = group?.filter(({ id }) => !seen.has(id)) ?? [{ id: postId, parentId: undefined, foldedIds: [] }];
    const firstReply = isShortened && members.find(({ parentId }) => parentId)?.id;
    return members.map(({ id, parentId, foldedIds }, index) => {
      const row = { key: id === postId ? cursor : `${cursor} ${id}`, postId: id, reposters: reposters.get(id) ?? [] };
      const showsParentExcerpt = seen.has(parentId) && !(isShortened && members.some((member) => member.id === parentId));
      for (const each of [id, ...foldedIds]) seen.add(each);
      if (!group) return row;
      const isInThread = index > 0 && members[index - 1]!.id === parentId;
      return {
        ...row,
        isInThread,
        hasReplyBelow: isShortened ? index + 1 < members.length : members[index + 1]?.parentId === id,
        showsParentExcerpt,
        folded: showsParentExcerpt ? 0 : foldedIds.length,
        allRepliesAt: id === firstReply ? group[0]!.id : undefined,
      };
    });
  };
  return shortenThreads(pages).map((page) => page.flatMap(toRows));
}
