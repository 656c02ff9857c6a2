import type { UserId } from '../../../events/ids.ts';
import type { PostRow } from '../../model/rows/post-row.ts';

export interface PostState {
  readonly id: string;
  readonly post: PostRow | null;
}

/** Returns null unless the subscriber can read the post. */
export type ReadPost = (id: string) => Promise<PostRow | null>;

/** One subscription's posts: what the client knows about each, and which must be read again. */
export class Watch {
  readonly ids: readonly string[];
  readonly #readPost: ReadPost;
  /** Whether each post was visible when it was last read. */
  readonly #wasVisible = new Map<string, boolean>();
  /** The author and the channel of each post that has ever been visible. */
  readonly #owners = new Map<string, readonly UserId[]>();
  /** The value is true if the post has changed, and false if only the access to it may have. */
  #stale = new Map<string, boolean>();
  #isReading = false;

  constructor(ids: readonly string[], readPost: ReadPost) {
    this.ids = [...new Set(ids)];
    this.#readPost = readPost;
    this.markAccessChanged();
  }

  get isStale(): boolean {
    return this.#stale.size > 0;
  }

  /** The accounts whose state decides whether the posts are visible. Null stands for those that are unknown. */
  get owners(): (UserId | null)[] {
    return this.ids.flatMap((id) => this.#owners.get(id) ?? null);
  }

  markWritten(id: string): void {
    this.#stale.set(id, true);
  }

  /** Reactions to a hidden post cause no work. A read that is in progress may be about to find it visible. */
  markCounted(id: string): void {
    if (this.#isReading || this.#wasVisible.get(id)) this.#stale.set(id, true);
  }

  /** With `owners`, it skips the posts that are known to belong to other accounts. */
  markAccessChanged(owners?: ReadonlySet<UserId>): void {
    for (const id of this.ids) {
      const isAffected = owners === undefined || (this.#owners.get(id)?.some((owner) => owners.has(owner)) ?? true);
      if (isAffected && !this.#stale.has(id)) this.#stale.set(id, false);
    }
  }

  /** Reads the stale posts, and returns the states to send. A post that stays hidden is omitted, because even its activity is private. */
  async read(): Promise<PostState[]> {
    const stale = this.#stale;
    this.#stale = new Map();
    this.#isReading = true;
    const states = await Promise.all([...stale.keys()].map(async (id) => ({ id, post: await this.#readPost(id) })));
    this.#isReading = false;
    const news = states.filter(({ id, post }) => this.#wasVisible.get(id) !== (post !== null) || (post !== null && stale.get(id)));
    for (const { id, post } of news) {
      this.#wasVisible.set(id, post !== null);
      if (post) this.#owners.set(id, post.channel ? [post.author.id, post.channel.id] : [post.author.id]);
    }
    return news;
  }
}
