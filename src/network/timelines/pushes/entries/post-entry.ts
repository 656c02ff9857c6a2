import type { PostId } from '../../../posts/ids.ts';
import type { UserId } from '../../../../events/ids.ts';
import type { Position } from '../../../../events/position.ts';
import type { PostRow } from '../../../read-model.ts';
import { parseHashtag } from '../../../../words/entities.ts';
import { postEdge } from '../../../rows.ts';
import { ShownPost } from '../home-rules.ts';
import type { Repost } from '../home-rules.ts';
import type { FeedItem, TakenBack } from '../../../../gateway/live/pushed.ts';
import { OnceEdge } from './once-edge.ts';

/** A post as an entry of timelines. */
export class PostEntry implements FeedItem {
  readonly postId: PostId;
  /** Who put it into timelines: the author, or who reposted it. */
  readonly ownerId: UserId;
  readonly position: Position;
  readonly repost: Repost | null;
  /** Undefined: not read yet. Null: deleted before it could be delivered. */
  row: PostRow | null | undefined;
  #shown: ShownPost | undefined;
  #home: OnceEdge<PostRow> | undefined;
  #user: OnceEdge<PostRow> | undefined;
  #public: OnceEdge<PostRow> | undefined;

  constructor(
    postId: PostId,
    ownerId: UserId,
    position: Position,
    { repost = null, row }: { readonly repost?: Repost | null; readonly row?: PostRow } = {},
  ) {
    this.postId = postId;
    this.ownerId = ownerId;
    this.position = position;
    this.repost = repost;
    this.row = row;
  }

  /** Takes the row of the post; null for one that is gone, undefined for one that is not known. */
  fill(row: PostRow | null | undefined): void {
    this.row = row && this.repost ? { ...row, entry: { position: this.position, repostedBy: this.repost.by } } : row;
  }

  get loaded(): boolean {
    return this.row !== undefined;
  }

  get gone(): boolean {
    return this.row === null;
  }

  /** As the rules of timelines look at it. All subscribers share what they find in the text. */
  get shown(): ShownPost | null {
    return this.row ? (this.#shown ??= new ShownPost(this.row, this.repost)) : null;
  }

  heed(taken: TakenBack): void {
    const { position, postId, repost } = this;
    if (taken.since(position, postId) || (repost && taken.since(position, postId, repost.by))) this.row = null;
    // Who was suspended may be there again.
    else if (this.row && (taken.since(position, this.ownerId) || taken.since(position, this.row.author.id))) this.row = undefined;
  }

  // Fields of the Subscription type in schema.graphql.

  get homeTimeline(): OnceEdge<PostRow> | null {
    return this.row ? (this.#home ??= new OnceEdge(postEdge('home', this.row))) : null;
  }

  get homeTimelineChanges() {
    return this.row ? { __typename: 'PostAdded', edge: this.homeTimeline, position: this.position } : null;
  }

  get publicTimeline(): OnceEdge<PostRow> | null {
    return this.row ? (this.#public ??= new OnceEdge(postEdge('public', this.row))) : null;
  }

  /** Each tag has cursors of its own. */
  hashtagTimeline({ tag }: { readonly tag: string }): OnceEdge<PostRow> | null {
    return this.row ? new OnceEdge(postEdge(`tag/${parseHashtag(tag)!.name}`, this.row)) : null;
  }

  get userTimeline(): OnceEdge<PostRow> | null {
    return this.row ? (this.#user ??= new OnceEdge(postEdge(`user/${this.ownerId}`, this.row))) : null;
  }
}
