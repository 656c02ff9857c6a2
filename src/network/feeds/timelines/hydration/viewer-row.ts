import type { UserId } from '../../../../events/ids.ts';
import { plainArray, type Queryable } from '../../../../projections/postgres/database.ts';
import type { CachedViewer, PostSet, ViewerSet } from '../../../model/ports/hydration.ts';
import type { PostRow } from '../../../model/rows/post-row.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { IdSet } from './id-set.ts';
import { LikeEmojis } from './like-emojis.ts';
import { checkpointColumn, type AsOf } from './queries.ts';

/** How many ids of each set are read: few for a first visit, and more each time that a request has needed an older one. */
export const depths = [100, 1_000, 10_000] as const;

/** Each set's table, and the two columns of its primary key. `ViewerCache.apply` must handle the events that change them. */
const sources: Record<ViewerSet, readonly [table: string, user: string, id: string]> = {
  liked: ['likes', 'user_id', 'post_id'],
  reposted: ['reposts', 'user_id', 'post_id'],
  bookmarked: ['bookmarks', 'user_id', 'post_id'],
  pinned: ['pins', 'user_id', 'post_id'],
  followedThreads: ['followed_threads', 'user_id', 'thread_id'],
  mutedThreads: ['left_threads', 'user_id', 'thread_id'],
  possiblyRequested: ['follow_requests', 'follower', 'followee'],
};
const setNames = Object.keys(sources) as ViewerSet[];

type Columns = Record<ViewerSet, string> &
  AsOf & { readonly id: UserId; readonly depth: number; readonly emojis: [PostId, string][] | null };

/** An estimate for the objects of a row, without its ids. */
const bytesPerRow = 1_000;

/** Everything that is cached about one viewer. Events change it in place. */
export class ViewerRow implements CachedViewer, AsOf {
  readonly sets: Readonly<Record<ViewerSet, IdSet>>;
  readonly emojis: LikeEmojis;
  readonly upTo: number;
  /** Set once a lookup has gone beyond the ids that were read, unless no more may be read. */
  neededDepth: number | undefined = undefined;
  readonly #nextDepth: number | undefined;

  constructor(columns: Columns) {
    this.sets = Object.fromEntries(setNames.map((name) => [name, new IdSet(columns[name], columns.depth)])) as ViewerRow['sets'];
    this.emojis = new LikeEmojis(columns.emojis, columns.depth);
    this.upTo = columns.upTo;
    this.#nextDepth = depths.find((depth) => depth > columns.depth);
  }

  get bytes(): number {
    return setNames.reduce((sum, name) => sum + this.sets[name].bytes, bytesPerRow + this.emojis.bytes);
  }

  hasPost(name: PostSet, post: PostRow): boolean | undefined {
    // The read model ignores the repost of a restricted post, which the event alone does not show.
    return name === 'reposted' && post.restrictedTo !== undefined ? false : this.has(name, post.id);
  }

  has(name: ViewerSet, id: string): boolean | undefined {
    const found = this.sets[name].has(id);
    if (found === undefined) this.neededDepth = this.#nextDepth;
    return found;
  }

  emojiOf(id: PostId): string | null | undefined {
    const emoji = this.peekEmoji(id);
    if (emoji === undefined) this.neededDepth = this.#nextDepth;
    return emoji;
  }

  /** Like `emojiOf`, but a miss does not ask for a larger row. */
  peekEmoji(id: PostId): string | null | undefined {
    const isLiked = this.sets.liked.has(id);
    return isLiked === false ? null : isLiked && this.emojis.get(id);
  }

  isEmpty(name: ViewerSet): boolean {
    return this.sets[name].isEmpty;
  }
}

const setColumns = Object.entries(sources).map(
  ([name, [table, user, id]]) =>
    `array_to_string(array(select ${id} from ${live}.${table} where ${user} = viewer.id order by ${id} desc limit viewer.depth), '') as "${name}"`,
);
const emojisColumn = `(select json_agg(json_build_array(post_id, emoji) order by post_id desc) from (
  select post_id, emoji from ${live}.likes where user_id = viewer.id and emoji is not null order by post_id desc limit viewer.depth) own) as emojis`;
const text = `select id, depth, ${setColumns.join(', ')}, ${emojisColumn}, ${checkpointColumn} from unnest($1::uuid[], $2::int[]) as viewer (id, depth)`;

export async function readViewers(db: Queryable, ids: readonly UserId[], depthOf: (id: UserId) => number): Promise<Map<UserId, ViewerRow>> {
  const found = await db.query<Columns>({ name: 'known-viewers', text, values: [plainArray(ids), plainArray(ids.map(depthOf))] });
  return new Map(found.map((columns) => [columns.id, new ViewerRow(columns)]));
}
