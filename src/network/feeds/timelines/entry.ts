import { userIdOf } from '../../../events/ids.ts';
import type { Handle, UserId } from '../../../events/ids.ts';
import type { PostCreated } from '../../content/posts/events.ts';
import type { PostId } from '../../model/post-id.ts';
import type { Position } from '../../../events/position.ts';
import { countedRow } from '../../model/rows.ts';
import type { CountsOfPost, PostRow, UserRow } from '../../model/rows.ts';
import type { DomainEvent } from '../../../events/event-types.ts';
import { entitiesOf } from '../../../text/entities.ts';
import type { Hashtag, TextEntities } from '../../../text/entities.ts';
import { isOpen, isPublic } from '../../content/posts/events.ts';
import { postEdge, OnceEdge } from '../../model/edges.ts';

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
export class Entry {
  readonly row: PostRow;
  readonly repost: Repost | null;
  readonly postId: PostId;
  /** Who put it into timelines: the author, or who reposted it. */
  readonly ownerId: UserId;
  readonly position: Position;
  #entities: TextEntities | undefined;
  #people: readonly UserId[] | undefined;
  #home: OnceEdge<PostRow> | undefined;
  #user: OnceEdge<PostRow> | undefined;
  #public: OnceEdge<PostRow> | undefined;

  constructor(row: PostRow, repost: Repost | null) {
    this.row = row;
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
    return (this.#entities ??= entitiesOf(this.row.text)).hashtags;
  }

  /** The author, who is answered, and who is mentioned. */
  people(namespace: string): readonly UserId[] {
    return (this.#people ??= this.#findPeople(namespace));
  }

  #findPeople(namespace: string): UserId[] {
    const { author, parentAuthorId, text } = this.row;
    const { handles } = (this.#entities ??= entitiesOf(text));
    const mentioned = handles.map((handle) => userIdOf(handle as Handle, namespace));
    return [author.id, ...(parentAuthorId === null ? [] : [parentAuthorId]), ...mentioned];
  }
}

/** What the log says of an entry. */
export type Posted = Pick<Entry, 'postId' | 'ownerId' | 'position' | 'repost'>;
