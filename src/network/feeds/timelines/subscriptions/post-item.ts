import type { UserId } from '../../../../events/ids.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import type { Position } from '../../../../events/position.ts';
import { postEdge } from '../../../model/rows/edges.ts';
import type { Invalidations, FeedItem } from '../../../model/live/feed-item.ts';
import type { Entry, Repost, EntryRef } from '../entry.ts';
import { parseTag } from '../../../../text/tags.ts';

/**
 * An entry being delivered. It is separate from `Entry` because serialized messages live as long as this object, and the index must not
 * retain them.
 */
export class PostItem implements FeedItem {
  readonly postId: PostId;
  readonly ownerId: UserId;
  readonly position: Position;
  readonly repost: Repost | null;
  /** The hashtag keys of a new public post. They come from the event, so they are available before the post is loaded. */
  tags: readonly string[] = [];
  /** Set for a new post in a channel, which its author's profile shows too. */
  channelAuthorId: UserId | undefined;
  /** Undefined until it is loaded. Null if it was deleted before it could be delivered. */
  entry: Entry | null | undefined;

  constructor({ postId, ownerId, position, repost }: EntryRef, entry?: Entry) {
    this.postId = postId;
    this.ownerId = ownerId;
    this.position = position;
    this.repost = repost;
    this.entry = entry;
  }

  get loaded(): boolean {
    return this.entry !== undefined;
  }

  get isRemoved(): boolean {
    return this.entry === null;
  }

  invalidate(invalidations: Invalidations): void {
    const { position, postId, repost } = this;
    if (invalidations.since(position, postId) || (repost && invalidations.since(position, postId, repost.by))) this.entry = null;
    else if (this.entry && invalidations.since(position, 'text', postId)) this.entry = undefined;
    // Reloaded rather than dropped, because a suspended account may have been restored.
    else if (this.entry && (invalidations.since(position, this.ownerId) || invalidations.since(position, this.entry.row.author.id)))
      this.entry = undefined;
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

  /** The shared edge of a post in a channel has a cursor of the channel's page. */
  get userTimeline() {
    const { entry } = this;
    return entry?.row.channel && !entry.repost ? postEdge(`user/${entry.row.author.id}`, entry.row) : entry?.profileEdge;
  }

  get channelTimeline() {
    return this.entry?.profileEdge;
  }

  get publicTimeline() {
    return this.entry?.publicEdge;
  }

  /** Cursors are specific to a hashtag, so this edge is not shared. */
  hashtagTimeline({ tag }: { readonly tag: string }) {
    return this.entry && postEdge(`tag/${parseTag(tag)!.name}`, this.entry.row);
  }
}
