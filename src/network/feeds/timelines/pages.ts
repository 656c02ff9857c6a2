import type { UserId } from '../../../events/ids.ts';
import { comparePositions, positionOrNull, type Position } from '../../../events/position.ts';
import { toConnection, type Connection } from '../../../gateway/connections.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import type { CatchUp } from './subscriptions/queries.ts';
import type { ChannelTab, ProfileFilter } from './queries.ts';
import type { PageRange } from '../../../projections/pages.ts';
import { postEdge } from '../../model/rows/edges.ts';
import { isFiltered, type PostFilter } from './filters/filter.ts';
import type { HomeFilter } from './home.ts';
import type { Entry } from './entry.ts';
import { IndexedHydrationCache } from './hydration/cache.ts';
import type { IndexUpdater } from './log/index-updater.ts';
import type { TimelinePorts } from './log/ports.ts';
import type { FetchedDates } from './memory/fetched-dates.ts';
import type { TimelineIndex } from './memory/timeline-index.ts';
import { findCheckpoint, type Checkpoint } from '../../../projections/runner/checkpoints.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { CacheConsumer, Hydration } from '../../model/ports/hydration.ts';
import { SharedRead } from './shared-read.ts';
import { FreshCounts } from './hydration/fresh-counts.ts';
import { findPage, homePage, listPage, profilePage, publicPage, type IndexedPage, type PageFinder } from './memory/pages.ts';
import type { TimelineReads } from './reads.ts';
import type { ListId } from '../lists/events.ts';
import type { NotificationCache } from '../notifications/cache.ts';
import type { OwnedLists } from '../lists/queries.ts';

/**
 * How long a page waits for the index to catch up with the read model, which usually takes milliseconds. The limit is generous because
 * pages from PostgreSQL cost several times as much, which would keep a busy gateway's index behind.
 */
export const indexWaitMs = 1_000;

/** When the projection runs on another node, its announcements may be in transit. The checkpoint is then queried at this interval. */
const checkpointPollMs = 20;

/** Pass false if stale counts are acceptable. Passing a request's loaders asks for current counts, and also attaches the cache to them. */
export type Counts = boolean | CacheConsumer;

type EdgeSelector = (entry: Entry) => Connection<PostRow>['edges'][number];

interface IndexQuery {
  /** One for each page. */
  readonly finders: readonly PageFinder[];
  /** Returns an edge that all viewers share. */
  readonly edgeOf: EdgeSelector;
}

/** Serves timeline pages from memory, and falls back to PostgreSQL. A page is never older than the read model's last announced position. */
export class TimelinePages implements Hydration {
  readonly #ports: TimelinePorts;
  readonly #updater: IndexUpdater;
  readonly #counts: FreshCounts;
  readonly #checkpoint: SharedRead<Checkpoint | undefined>;
  /** A position that the index failed to reach in time. Pages do not wait again until it has. */
  #overdue: Position | undefined;
  /** The last check that PostgreSQL has everything in this index. It stays valid until the map of announced checkpoints is replaced. */
  #checked: { readonly index: TimelineIndex; readonly positions: unknown; readonly position: Position; readonly at: number } | undefined;

  constructor(ports: TimelinePorts, updater: IndexUpdater) {
    this.#ports = ports;
    this.#updater = updater;
    this.#counts = new FreshCounts(ports.readModel);
    this.#checkpoint = new SharedRead(() => findCheckpoint(ports.database, live));
  }

  /** Call it when something that cached posts are rendered with has changed. */
  discardCache(): void {
    this.#updater.cache = undefined;
  }

  async home(viewer: UserId, filter: HomeFilter, range: PageRange, counts: Counts): Promise<Connection<PostRow>> {
    const { readModel, log } = this.#ports;
    const found = await this.#fromMemory(range, counts, {
      finders: [(index, part) => homePage(index, viewer, filter, part)],
      edgeOf: (entry) => entry.homeEdge,
    });
    return found?.[0] ?? toConnection(await readModel.homeTimeline(viewer, range, filter), log.id, (row) => postEdge('home', row));
  }

  /** Undefined if the caller has to query the database. */
  async fetchedDates(): Promise<FetchedDates | undefined> {
    return (await this.#currentIndex())?.fetchedDates;
  }

  async list(viewer: UserId, id: ListId, range: PageRange, counts: Counts): Promise<Connection<PostRow>> {
    const { readModel, log } = this.#ports;
    const current = await this.#currentCache();
    const list = await current?.cache.lists.get(viewer, id);
    const found =
      list &&
      (await this.#fromMemory(range, counts, {
        // The members' numbers mean nothing to an index that was loaded in the meantime.
        finders: [(index, part) => (index === current?.index ? listPage(index, viewer, list, part) : undefined)],
        edgeOf: (entry) => entry.homeEdge,
      }));
    return found?.[0] ?? toConnection(await readModel.listTimeline(viewer, id, range), log.id, (row) => postEdge('home', row));
  }

  /** Undefined if the caller has to query the database. */
  async cachedLists(owner: UserId): Promise<OwnedLists | undefined> {
    return (await this.#currentCache())?.cache.lists.ownedBy(owner);
  }

  /** Like `attachCache`. The notifications reflect every event up to `position`. Undefined if the caller has to query the database. */
  async cachedNotifications(loaders: CacheConsumer): Promise<{ cache: NotificationCache; position: Position } | undefined> {
    const current = await this.#currentCache();
    if (current) loaders.useCache(current.cache, current.position);
    return current && { cache: current.cache.notifications, position: current.position };
  }

  /** Drops what depends on the read markers of this user, or of everyone. */
  readonly onMarkerChange = (user?: UserId): void => this.#updater.cache?.notifications.invalidate(user);

  async public(viewer: UserId | null, range: PageRange, counts: Counts, replies = true): Promise<Connection<PostRow>> {
    const { readModel, log } = this.#ports;
    const filter = { scope: 'LOCAL', replies } as const;
    const found = await this.#fromMemory(range, counts, {
      finders: [(index, part) => publicPage(index, viewer, part, filter)],
      edgeOf: (entry) => entry.publicEdge,
    });
    return found?.[0] ?? toConnection(await readModel.publicTimeline(viewer, range, filter), log.id, (row) => postEdge('public', row));
  }

  /** One page for each user, in the same order. */
  async profiles(
    viewer: UserId | null,
    users: readonly UserId[],
    filter: ProfileFilter,
    range: PageRange,
    counts: Counts,
  ): Promise<readonly Connection<PostRow>[]> {
    const { readModel, log } = this.#ports;
    const found = await this.#fromMemory(range, counts, {
      finders: users.map((user) => (index, part) => profilePage(index, viewer, user, filter, part)),
      edgeOf: (entry) => entry.profileEdge,
    });
    if (found !== undefined) return found;
    const pages = await readModel.userTimelines(viewer, users, filter, range);
    return pages.map((page, index) => toConnection(page, log.id, (row) => postEdge(`user/${users[index]!}`, row)));
  }

  async channel(
    viewer: UserId | null,
    id: UserId,
    tab: ChannelTab,
    range: PageRange,
    counts: Counts,
    filter: PostFilter = {},
  ): Promise<Connection<PostRow>> {
    const { readModel, log } = this.#ports;
    // A filtered page is one scan of an index in PostgreSQL, whereas memory would have to decode every post.
    const found = isFiltered(filter)
      ? undefined
      : await this.#fromMemory(range, counts, {
          finders: [(index, part) => profilePage(index, viewer, id, { replies: tab === 'all', reposts: false }, part)],
          edgeOf: (entry) => entry.profileEdge,
        });
    return (
      found?.[0] ??
      toConnection(await readModel.channelTimeline(viewer, id, tab, range, filter), log.id, (row) => postEdge(`user/${id}`, row))
    );
  }

  async attachCache(loaders: CacheConsumer): Promise<void> {
    const current = await this.#currentCache();
    if (current) loaders.useCache(current.cache, current.position);
  }

  /** Drop-in replacements for two catch-up queries, which try memory first. */
  readonly catchUps: Pick<TimelineReads, 'homeCatchUp' | 'homeChangesCatchUp'> = {
    homeCatchUp: async (...args) => (await this.#catchUp(...args)) ?? this.#ports.readModel.homeCatchUp(...args),
    homeChangesCatchUp: async (viewer, after, limit, filter) => {
      const found = await this.#catchUp(viewer, after, limit, filter, (index) => index.hasOnlyGrownSince(after));
      return found ? { ...found, gone: [], reset: false } : this.#ports.readModel.homeChangesCatchUp(viewer, after, limit, filter);
    },
  };

  /** Undefined unless the index can serve all of the pages. */
  async #fromMemory(
    range: PageRange,
    counts: Counts,
    { finders, edgeOf }: IndexQuery,
  ): Promise<readonly Connection<PostRow>[] | undefined> {
    if (range.count === 0) return undefined;
    const index = await this.#currentIndex();
    if (index === undefined) return undefined;
    const { position } = index;
    const pages = finders.map((find) => findPage(index, find, range));
    const cache = counts ? await this.#getCache(index) : undefined;
    if (cache && typeof counts === 'object') counts.useCache(cache, position!);
    if (!pages.every((page) => page !== undefined)) return undefined;
    const toEdge = counts ? await this.#countedEdges(edgeOf, pages, cache) : edgeOf;
    return toEdge && pages.map(({ entries, ...page }) => toConnection({ rows: entries, position, ...page }, this.#ports.log.id, toEdge));
  }

  /** The index, if it has caught up with the read model. It keeps changing, so read it before your next `await`. */
  async #currentIndex(): Promise<TimelineIndex | undefined> {
    const updater = this.#updater;
    const { index } = updater;
    if (!index?.position) return undefined;
    const position = this.#announcedPosition(index) ?? (await this.#queryPosition(index));
    if (position === undefined) return undefined;
    if (!index.hasReached(position)) {
      if (this.#overdue !== undefined && !index.hasReached(this.#overdue)) return undefined;
      if (!(await updater.waitFor(position, indexWaitMs))) {
        this.#overdue = position;
        return undefined;
      }
    }
    return updater.index === index ? index : undefined;
  }

  #announcedPosition(index: TimelineIndex): Position | undefined {
    const { caughtUp, clock } = this.#ports;
    const { positions } = caughtUp;
    const checked = this.#checked;
    if (positions === undefined || checked?.positions !== positions || checked.index !== index) return undefined;
    if (this.#updater.isWaiting && !caughtUp.runsHere('network') && clock.monotonicMs() - checked.at > checkpointPollMs) return undefined;
    const position = positions.get('network');
    return position && comparePositions(position, checked.position) > 0 ? position : checked.position;
  }

  /** Undefined if a replay has replaced the tables, or a database crash has lost rows. */
  async #queryPosition(index: TimelineIndex): Promise<Position | undefined> {
    const {
      caughtUp: { positions },
      clock,
    } = this.#ports;
    const [updater, before] = [this.#updater, index.position!];
    const checkpoint = await this.#checkpoint.read();
    if (checkpoint?.generation !== index.generation) updater.discard(index);
    const position = positionOrNull(before.logId, checkpoint?.place ?? null);
    const isValid = updater.index === index && position !== null && comparePositions(position, before) >= 0;
    if (this.#checked?.positions !== positions) updater.cache = undefined;
    this.#checked = isValid ? { index, positions, position, at: clock.monotonicMs() } : undefined;
    return this.#checked?.position;
  }

  /** The cache reflects every event up to `position`. */
  async #currentCache(): Promise<{ index: TimelineIndex; cache: IndexedHydrationCache; position: Position } | undefined> {
    if (this.#ports.caughtUp.positions === undefined) return undefined;
    const index = await this.#currentIndex();
    if (index === undefined) return undefined;
    const position = index.position!;
    const cache = await this.#getCache(index);
    return cache && { index, cache, position };
  }

  /** Undefined if the cache could miss an invalidation. */
  async #getCache(index: TimelineIndex): Promise<IndexedHydrationCache | undefined> {
    const { database, log, clock } = this.#ports;
    const updater = this.#updater;
    if (this.#checked?.positions === undefined || updater.index !== index) return undefined;
    const cache = (updater.cache ??= new IndexedHydrationCache(database, log, index, clock));
    await cache.deletions.poll();
    return cache;
  }

  /** Edges with current counts. Undefined if any of the posts was deleted. */
  async #countedEdges(
    edgeOf: EdgeSelector,
    pages: readonly IndexedPage[],
    cache: IndexedHydrationCache | undefined,
  ): Promise<EdgeSelector | undefined> {
    const entries = pages.flatMap((page) => page.entries);
    const rows = await (cache ?? this.#counts).hydrate(entries);
    const nodes = rows && new Map(entries.map((entry, index) => [entry, rows[index]!]));
    return nodes && ((entry) => ({ cursor: edgeOf(entry).cursor, node: nodes.get(entry)! }));
  }

  async #catchUp(
    viewer: UserId,
    after: Position | undefined,
    limit: number,
    filter: HomeFilter = {},
    canServe: (index: TimelineIndex) => boolean = () => true,
  ): Promise<CatchUp | undefined> {
    const index = await this.#currentIndex();
    if (index === undefined || after === undefined || !canServe(index)) return undefined;
    const { position } = index;
    const found = homePage(index, viewer, filter, { count: limit, before: after });
    if (found === undefined || found.hasNextPage) return undefined;
    const relations = index.relations.relationsOf(viewer);
    const rows = await this.#counts.hydrate(found.entries);
    const entries = rows?.map((row, at) => ({ row, mentionedIds: found.entries[at]!.mentionedIds }));
    return entries && { position, ...relations, entries: entries.toReversed() };
  }
}
