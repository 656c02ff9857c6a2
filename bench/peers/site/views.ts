import { ancestorsOf, groupedKinds, groupPeriodMs, numberOf, type NotificationRow, type PostRow, type ThreadRow } from './site-peer.ts';

// Turns rows into the objects of Starling's schema. A field that the peers have no feature for is a constant, or absent and therefore null.

const none: readonly never[] = [];

const urlOf = (handle: string, number: string) => `http://localhost/@${handle}/${number}`;

export function userView(id: string, handle: string, name: string, viewerFollows: boolean): object {
  return { id, handle, name, viewerFollows, locked: false, viewerRequested: false, viewerBlocks: false, viewerMutes: false };
}

/** The peers have only plain likes. */
export function likesView(likeCount: number, isLiked: boolean): object {
  return { likeCount, reactions: likeCount > 0 ? [{ emoji: '❤️', count: likeCount }] : none, viewerReaction: isLiked ? '❤️' : null };
}

export function postView(row: PostRow, parentText: string | null = null): object {
  return {
    id: row.id,
    url: urlOf(row.handle, numberOf(row.path)),
    text: row.text,
    createdAt: row.created_at.toISOString(),
    isReply: row.parent_id !== null,
    replyCount: row.reply_count,
    repostCount: row.repost_count,
    ...likesView(row.like_count, row.liked),
    viewerReposted: row.reposted,
    author: userView(row.author_id, row.handle, row.name, row.followed),
    inReplyTo: row.parent_id && {
      id: row.parent_id,
      url: urlOf(row.parent_handle!, ancestorsOf(row.path)[0]!),
      author: { handle: row.parent_handle, name: row.parent_name },
      text: parentText,
      sensitive: false,
      viewerFilters: none,
      media: none,
    },
    visibility: 'PUBLIC',
    quotePolicy: 'EVERYBODY',
    sensitive: false,
    viewerBookmarked: false,
    viewerForbiddenInteractions: none,
    viewerFilters: none,
    media: none,
  };
}

export function lineView(row: PostRow, viewer: string, starter: string): { readonly post: object } & Record<string, unknown> {
  const viewerMayHide = row.author_id !== viewer && row.author_id !== starter && (viewer === starter || viewer === row.parent_author_id);
  return { id: row.id, parentId: row.parent_id, post: postView(row), viewerMayHide, deleted: false, hidden: false, viewerMayUnhide: false };
}

export function threadView(first: ThreadRow): object {
  const activity = {
    threadId: first.id,
    replyCount: first.thread_reply_count,
    firstPost: postView(first),
    isUnread: false,
    isLocked: false,
    unreadReplyIds: none,
  };
  return { viewerFollowsThread: false, threadActivity: activity };
}

export function notificationView(row: NotificationRow, viewer: string): object {
  const { entry, kind, notified_at, member_count } = row;
  return {
    id: groupedKinds.includes(kind) ? `${kind}-${row.id ?? ''}-${Math.floor(notified_at.getTime() / groupPeriodMs)}` : `${entry}-${viewer}`,
    isNew: row.is_new,
    count: member_count,
    actorCount: member_count,
    isCountCapped: false,
    actors: row.actors.map((actor) => userView(...actor)),
    latest: {
      id: `${entry}-${viewer}`,
      kind,
      emoji: kind === 'LIKE' ? '❤️' : null,
      createdAt: notified_at.toISOString(),
      post: row.id === null ? null : postView(row, row.parent_text),
      isNewMember: false,
    },
  };
}
