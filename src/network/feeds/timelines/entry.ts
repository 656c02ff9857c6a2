import type { UserId } from '../../../events/ids.ts';
import type { PostId } from '../../model/values/post-id.ts';
import type { Position } from '../../../events/position.ts';
import { rowWithCounts, type PostAndAuthorCounts, type PostRow } from '../../model/rows/post-row.ts';
import { keyOf, type UserRow } from '../../model/rows/user-row.ts';
import type { DomainEvent } from '../../../events/event-types.ts';
import { postEdge, MemoizedEdge } from '../../model/rows/edges.ts';
import type { ResolvedPost } from '../../model/rows/resolved-post.ts';
import { tagKeysOf, withEveryoneTag } from '../../../text/tags.ts';
import type { RepostTime } from '../../model/values/repost-time.ts';

/** The fields of the user's row that the event changes. */
export function profileChanges(event: Extract<DomainEvent, { type: 'ProfileChanged' }>): Partial<UserRow> {
  const { type: _, ...changed } = event;
  return changed;
}

export function handleChanges(user: UserRow, { handle, keepsAddress }: Extract<DomainEvent, { type: 'HandleChanged' }>): Partial<UserRow> {
  return handle ? { handle, key: keyOf(user) === handle ? undefined : keyOf(user), keepsAddress } : {};
}

export function withCounts(row: PostRow, { post, author }: PostAndAuthorCounts): PostRow {
  return rowWithCounts(row, post, { ...row.author, ...author });
}

export interface Repost extends RepostTime {
  readonly by: UserId;
}

/** A post or repost in a timeline. Pages from memory and subscriptions share entries, so tags and edges are computed once for all viewers. */
export class Entry implements ResolvedPost {
  readonly row: PostRow;
  readonly mentionedIds: readonly UserId[];
  readonly repost: Repost | null;
  readonly postId: PostId;
  /** The user who reposted it, or else its channel, or else its author. */
  readonly ownerId: UserId;
  readonly position: Position;
  #tagKeys: readonly string[] | undefined;
  #home: MemoizedEdge<PostRow> | undefined;
  #user: MemoizedEdge<PostRow> | undefined;
  #public: MemoizedEdge<PostRow> | undefined;

  constructor(row: PostRow, repost: Repost | null, mentionedIds: readonly UserId[]) {
    this.row = row;
    this.mentionedIds = mentionedIds;
    this.repost = repost;
    this.postId = row.id;
    this.ownerId = repost?.by ?? row.channel?.id ?? row.author.id;
    this.position = row.entry?.position ?? row.position;
  }

  get homeEdge(): MemoizedEdge<PostRow> {
    return (this.#home ??= new MemoizedEdge(postEdge('home', this.row)));
  }

  get profileEdge(): MemoizedEdge<PostRow> {
    return (this.#user ??= new MemoizedEdge(postEdge(`user/${this.ownerId}`, this.row)));
  }

  get publicEdge(): MemoizedEdge<PostRow> {
    return (this.#public ??= new MemoizedEdge(postEdge('public', this.row)));
  }

  /** The keys of the tags whose followers get the post, if it is public. */
  get tagKeys(): readonly string[] {
    const { text, topics, remote, parentAuthorId } = this.row;
    return (this.#tagKeys ??= withEveryoneTag(tagKeysOf(text, topics), !remote && parentAuthorId === null));
  }
}

/** The fields of an entry that are known from its event alone. */
export type EntryRef = Pick<Entry, 'postId' | 'ownerId' | 'position' | 'repost'>;
