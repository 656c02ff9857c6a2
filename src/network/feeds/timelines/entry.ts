import type { UserId } from '../../../events/ids.ts';
import type { PostCreated } from '../../content/posts/events.ts';
import type { PostId } from '../../model/post-id.ts';
import type { Position } from '../../../events/position.ts';
import { countedRow } from '../../model/rows.ts';
import type { CountsOfPost, PostRow, UserRow } from '../../model/rows.ts';
import type { DomainEvent } from '../../../events/event-types.ts';
import { entitiesOf } from '../../../text/entities.ts';
import type { Hashtag } from '../../../text/entities.ts';
import { isOpen, isPublic } from '../../content/posts/events.ts';
import { postEdge, OnceEdge } from '../../model/edges.ts';
import type { ResolvedPost } from '../../model/resolved-post.ts';

// An entry of timelines, for pages from memory and for pushes alike: its row, who sees it, and its edges.
// `home.ts` and `queries.ts` have the same rules in SQL, and a test holds the two against each other.

/** The row of a new post, as the read model has it but for the counts. Not for history, which is only read from PostgreSQL. */
export function rowOfNewPost(
  { postId, text, inReplyTo, details }: PostCreated,
  author: UserRow,
  position: Position,
  time: number,
): PostRow {
  return {
    id: postId,
    text,
    createdAt: time,
    position,
    author,
    inReplyTo: inReplyTo?.postId ?? null,
    parentAuthorId: inReplyTo?.authorId ?? null,
    contentWarning: details?.contentWarning ?? null,
    sensitive: details?.sensitive ?? false,
    language: details?.language ?? null,
    unlisted: !isPublic(details),
    replyCount: 0,
    repostCount: 0,
    likeCount: 0,
    ...(!isOpen(details) && { closed: true }),
    ...(details?.media && { media: details.media }),
    ...(details?.quote && { quotedId: details.quote.postId }),
    ...(details?.poll && { poll: details.poll }),
  };
}

/** What changes in the row of a user. */
export function changesOfProfile(event: Extract<DomainEvent, { type: 'ProfileChanged' }>): Partial<UserRow> {
  const { type: _, ...changed } = event;
  return changed;
}

export function withCounts(row: PostRow, { post, author }: CountsOfPost): PostRow {
  return countedRow(row, post, { ...row.author, ...author });
}

/** Who reposted a post, and when, in milliseconds since the epoch. */
export interface Repost {
  readonly by: UserId;
  readonly at: number;
}

/** A post as it stands in timelines: by itself, or because somebody reposted it. What its text names and its edges are made once, for all who ask. */
export class Entry implements ResolvedPost {
  readonly row: PostRow;
  readonly mentionedIds: readonly UserId[];
  readonly repost: Repost | null;
  readonly postId: PostId;
  /** Who put it into timelines: the author, or who reposted it. */
  readonly ownerId: UserId;
  readonly position: Position;
  #hashtags: readonly Hashtag[] | undefined;
  #home: OnceEdge<PostRow> | undefined;
  #user: OnceEdge<PostRow> | undefined;
  #public: OnceEdge<PostRow> | undefined;

  constructor(row: PostRow, repost: Repost | null, mentionedIds: readonly UserId[]) {
    this.row = row;
    this.mentionedIds = mentionedIds;
    this.repost = repost;
    this.postId = row.id;
    this.ownerId = repost?.by ?? row.author.id;
    this.position = row.entry?.position ?? row.position;
  }

  get homeEdge(): OnceEdge<PostRow> {
    return (this.#home ??= new OnceEdge(postEdge('home', this.row)));
  }

  get profileEdge(): OnceEdge<PostRow> {
    return (this.#user ??= new OnceEdge(postEdge(`user/${this.ownerId}`, this.row)));
  }

  get publicEdge(): OnceEdge<PostRow> {
    return (this.#public ??= new OnceEdge(postEdge('public', this.row)));
  }

  get hashtags(): readonly Hashtag[] {
    return (this.#hashtags ??= entitiesOf(this.row.text).hashtags);
  }
}

/** What the log says of an entry. */
export type Posted = Pick<Entry, 'postId' | 'ownerId' | 'position' | 'repost'>;
