import { userIdOf } from '../../../events/ids.ts';
import type { Handle, UserId } from '../../../events/ids.ts';
import type { PostCreated } from '../../content/posts/events.ts';
import type { PostId } from '../../model/post-id.ts';
import type { Position } from '../../../events/position.ts';
import { countedRow } from '../../model/rows.ts';
import type { CountsOfPost, PostRow, UserRow } from '../../model/rows.ts';
import type { DomainEvent } from '../../../events/event-types.ts';
import { freshMs } from './home.ts';
import { entitiesOf, parseHashtag } from '../../../text/entities.ts';
import type { Hashtag, TextEntities } from '../../../text/entities.ts';
import { isOpen, isPublic } from '../../content/posts/events.ts';
import type { ReplyPolicy } from '../lists/events.ts';
import { postEdge, OnceEdge } from '../../model/edges.ts';
import type { Invalidations, FeedItem } from '../../model/live/feed-item.ts';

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

/** How a viewer stands to others. */
export interface Viewpoint {
  /** Null when nobody is signed in. */
  readonly viewerId: UserId | null;
  /** Whose entries the timeline shows. For a home: the viewer, and whom the viewer follows. */
  readonly owners: Pick<ReadonlySet<UserId>, 'has'>;
  /** Of the viewer of a profile or a list. In a home they are the owners. */
  readonly followees?: ReadonlySet<UserId>;
  /** Of a list. */
  readonly replyPolicy?: ReplyPolicy;
  readonly blocked: ReadonlySet<UserId>;
  readonly blockedBy: ReadonlySet<UserId>;
  readonly muted: ReadonlySet<UserId>;
}

/** As in `posts/may-see.ts`, for a viewer who was there when the post was written. */
export function isInAudience(post: Entry, viewerId: UserId | null, followees: Viewpoint['owners'], namespace: string): boolean {
  return !post.row.closed || (viewerId !== null && (followees.has(post.row.author.id) || post.people(namespace).includes(viewerId)));
}

export function showsInHome(post: Entry, view: Viewpoint, namespace: string): boolean {
  const { row, repost } = post;
  const original = postShows(post, view, namespace);
  if (repost === null) return original;
  if (isHidden(repost.by, view) || !hidesNobodyOf(post, view, namespace)) return false;
  // The original was there a moment ago.
  return !(original && view.owners.has(row.author.id) && repost.at - row.createdAt < freshMs);
}

/** Does one of the followed hashtags bring it home? */
export function comesByTag(post: Entry, tags: ReadonlySet<string>, view: Viewpoint, namespace: string): boolean {
  return post.repost === null && post.hashtags.some(({ key }) => tags.has(key)) && showsInPublic(post, null, view, namespace);
}

/** On a profile only blocks hide: who is muted has chosen nothing, and whoever looks at a profile wants to see it. */
export function showsOnProfile(people: readonly UserId[], { blocked, blockedBy }: Viewpoint): boolean {
  return !people.some((id) => blocked.has(id) || blockedBy.has(id));
}

/** `tag`: the key of a hashtag; null for posts with any text. */
export function showsInPublic(post: Entry, tag: string | null, view: Viewpoint, namespace: string): boolean {
  if (post.row.unlisted || (tag !== null && !post.hashtags.some(({ key }) => key === tag))) return false;
  return hidesNobodyOf(post, view, namespace);
}

function postShows(post: Entry, view: Viewpoint, namespace: string): boolean {
  const { author, parentAuthorId, history } = post.row;
  if (history) return false;
  if (author.id === view.viewerId) return true;
  const answersStranger = parentAuthorId !== null && parentAuthorId !== author.id && !isReplyTarget(parentAuthorId, view);
  return !answersStranger && hidesNobodyOf(post, view, namespace);
}

function isReplyTarget(user: UserId, { replyPolicy, viewerId, followees, owners }: Viewpoint): boolean {
  if (replyPolicy === 'followed') return user === viewerId || followees?.has(user) === true;
  return replyPolicy !== 'none' && owners.has(user);
}

function hidesNobodyOf(post: Entry, view: Viewpoint, namespace: string): boolean {
  if (post.row.author.id === view.viewerId) return true;
  if (view.blocked.size + view.blockedBy.size + view.muted.size === 0) return true;
  return !post.people(namespace).some((id) => isHidden(id, view));
}

export function isHidden(id: UserId, { blocked, blockedBy, muted }: Viewpoint): boolean {
  return blocked.has(id) || blockedBy.has(id) || muted.has(id);
}

/** What the log says of an entry. */
export type Posted = Pick<Entry, 'postId' | 'ownerId' | 'position' | 'repost'>;

/** An entry on its way to subscribers. The index keeps the entry alone, since messages stay in memory as long as this does. */
export class PushedPost implements FeedItem {
  readonly postId: PostId;
  readonly ownerId: UserId;
  readonly position: Position;
  readonly repost: Repost | null;
  /** Keys of the hashtags of a new public post. They are known before it is read. */
  tags: readonly string[] = [];
  /** Undefined: not read yet. Null: deleted before it could be delivered. */
  entry: Entry | null | undefined;

  constructor({ postId, ownerId, position, repost }: Posted, entry?: Entry) {
    this.postId = postId;
    this.ownerId = ownerId;
    this.position = position;
    this.repost = repost;
    this.entry = entry;
  }

  get loaded(): boolean {
    return this.entry !== undefined;
  }

  get gone(): boolean {
    return this.entry === null;
  }

  invalidate(taken: Invalidations): void {
    const { position, postId, repost } = this;
    if (taken.since(position, postId) || (repost && taken.since(position, postId, repost.by))) this.entry = null;
    else if (this.entry && taken.since(position, 'text', postId)) this.entry = undefined;
    // Who was suspended may be there again.
    else if (this.entry && (taken.since(position, this.ownerId) || taken.since(position, this.entry.row.author.id))) this.entry = undefined;
  }

  // Fields of the Subscription type in schema.graphql.

  get homeTimeline() {
    return this.entry?.homeEdge;
  }

  get homeTimelineChanges() {
    return this.entry && { __typename: 'PostAdded', edge: this.entry.homeEdge, position: this.position };
  }

  get listTimeline() {
    return this.entry?.homeEdge;
  }

  get userTimeline() {
    return this.entry?.profileEdge;
  }

  get publicTimeline() {
    return this.entry?.publicEdge;
  }

  /** Each tag has cursors of its own. */
  hashtagTimeline({ tag }: { readonly tag: string }) {
    return this.entry && postEdge(`tag/${parseHashtag(tag)!.name}`, this.entry.row);
  }
}
