import type { UserId } from '../../../events/ids.ts';
import { LiveStream } from '../../../gateway/live/live-stream.ts';
import type { Metrics } from '../../../platform/metrics.ts';
import type { PostId } from '../../model/values/post-id.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import { SetsByKey } from '../../../platform/collections/large-collections.ts';
import type { PostLookup } from '../../model/rows/viewer-state.ts';

// A queued event holds only a post id. The post is read for each viewer at send time, so its text and visibility are current.

/** How many recently changed post ids are tracked for new subscribers. Subscribing to any other post needs no query. */
const recentMax = 10_000;

export interface PostChange {
  readonly postId: PostId;
  loaded: boolean;
  isRemoved: boolean;
  /** The loaded post. GraphQL resolves the `postChanges` subscription field from this property. */
  postChanges?: PostRow;
}

type Stream = LiveStream<PostChange>;

interface PostReader {
  postsById(wanted: readonly PostLookup[]): Promise<readonly (PostRow | null)[]>;
}

interface Ports {
  readonly readModel: {
    lastEdited(count: number): Promise<PostId[]>;
    homesWith(post: PostId, viewers: readonly UserId[]): Promise<UserId[]>;
  };
  readonly metrics: Metrics;
}

/** A gateway's `postChanges` subscriptions. */
export class PostWatchers {
  readonly streams = new Set<Stream>();
  readonly #ports: Ports;
  readonly #byPost = new SetsByKey<PostId, Stream>();
  readonly #homes = new Map<Stream, UserId>();
  /** Oldest first. */
  #recent = new Set<PostId>();
  #loadingRecent: Promise<void> | undefined;

  constructor(ports: Ports) {
    this.#ports = ports;
  }

  /** Without `ids`, watches the posts in the viewer's home timeline. `reader` should batch concurrent lookups across viewers. */
  async watch(viewer: UserId | null, ids: readonly PostId[] | undefined, reader: PostReader): Promise<Stream> {
    if (ids) await (this.#loadingRecent ??= this.#loadRecent());
    const { subscribers } = this.#ports.metrics;
    const watched = [...new Set(ids)];
    const stream: Stream = new LiveStream<PostChange>({
      // Load only the next item. A post queued for a slow client may become hidden before it is sent.
      async load([next]) {
        const [row] = await reader.postsById([{ id: next!.postId, viewer }]);
        Object.assign(next!, { loaded: true, isRemoved: !row, postChanges: row });
      },
      onEnd: () => {
        this.streams.delete(stream);
        this.#homes.delete(stream);
        for (const id of watched) this.#byPost.remove(id, stream);
        subscribers.dec({ field: 'postChanges' });
      },
    });
    subscribers.inc({ field: 'postChanges' });
    this.streams.add(stream);
    if (!ids && viewer) this.#homes.set(stream, viewer);
    for (const id of watched) this.#byPost.add(id, stream);
    stream.begin(watched.filter((id) => this.#recent.has(id)).map(toPostChange));
    return stream;
  }

  /** Call this after the read model has applied the changes. It is safe to publish a change twice. */
  async publish(changed: readonly PostId[]): Promise<void> {
    for (const postId of new Set(changed)) {
      this.#recent.delete(postId);
      if (this.#recent.add(postId).size > recentMax) this.#recent.delete(this.#recent.values().next().value!);
      for (const stream of this.#byPost.get(postId)) stream.push(toPostChange(postId));
      if (this.#homes.size === 0) continue;
      const viewers = new Set(await this.#ports.readModel.homesWith(postId, [...this.#homes.values()]));
      for (const [stream, viewer] of this.#homes) if (viewers.has(viewer)) stream.push(toPostChange(postId));
    }
  }

  /** Loads the posts that were edited before this gateway started. */
  async #loadRecent(): Promise<void> {
    try {
      const before = await this.#ports.readModel.lastEdited(recentMax);
      this.#recent = new Set([...before, ...this.#recent]);
    } catch (error) {
      this.#loadingRecent = undefined;
      throw error;
    }
  }
}

const toPostChange = (postId: PostId): PostChange => ({ postId, loaded: false, isRemoved: false });
