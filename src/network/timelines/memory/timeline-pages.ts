import type { UserId } from '../../../events/ids.ts';
import type { Position } from '../../../events/position.ts';
import type { MostFollowed } from '../../search/most-followed.ts';
import type { HandOver, PostRow, ProfileFilter, ReadModel } from '../../read-model.ts';
import type { PageRange } from '../../../projections/pages.ts';
import type { PostEntry } from '../pushes/entries/post-entry.ts';
import { connectionOf } from '../../../gateway/connections.ts';
import { postEdge } from '../../rows.ts';
import type { Connection } from '../../../gateway/connections.ts';
import { CurrentIndex } from './current-index.ts';
import { FreshCounts } from './fresh-counts.ts';
import type { TimelineIndexPorts } from './followed-index.ts';
import type { TimelineIndex } from './timeline-index.ts';
import type { IndexedPage } from './merged-page.ts';

type EdgeOf = (entry: PostEntry) => Connection<PostRow>['edges'][number];

interface FromMemory {
  /** Undefined for a page that memory does not know. */
  readonly find: (index: TimelineIndex) => readonly (IndexedPage | undefined)[];
  /** All viewers share it. */
  readonly edgeOf: EdgeOf;
}

/** Timelines: from memory, or from the read model where memory does not know the answer. They are never older than what the read model shows. */
export class TimelinePages {
  readonly #ports: TimelineIndexPorts;
  readonly #current: CurrentIndex;
  readonly #counts: FreshCounts;

  constructor(ports: TimelineIndexPorts) {
    this.#ports = ports;
    this.#current = new CurrentIndex(ports);
    this.#counts = new FreshCounts(ports.readModel);
  }

  close(): Promise<void> {
    return this.#current.close();
  }

  // `counts` false: nobody looks at the counts of posts and their authors, so they may be old.

  /** `own`: with what the viewer wrote and reposted. */
  async home(viewer: UserId, own: boolean, range: PageRange, counts: boolean): Promise<Connection<PostRow>> {
    const { readModel, log } = this.#ports;
    const found = await this.#remember(range, counts, {
      find: (index) => [index.home(viewer, own, range)],
      edgeOf: ({ homeTimeline }) => homeTimeline!,
    });
    return found?.[0] ?? connectionOf(await readModel.homeTimeline(viewer, range, own), log.id, (row) => postEdge('home', row));
  }

  /** `viewer`: null when nobody is signed in. */
  async public(viewer: UserId | null, range: PageRange, counts: boolean): Promise<Connection<PostRow>> {
    const { readModel, log } = this.#ports;
    const found = await this.#remember(range, counts, {
      find: (index) => [index.public(viewer, range)],
      edgeOf: ({ publicTimeline }) => publicTimeline!,
    });
    return found?.[0] ?? connectionOf(await readModel.publicTimeline(viewer, range), log.id, (row) => postEdge('public', row));
  }

  /** What `users` wrote and reposted, in their order. */
  async profiles(
    viewer: UserId | null,
    users: readonly UserId[],
    filter: ProfileFilter,
    range: PageRange,
    counts: boolean,
  ): Promise<readonly Connection<PostRow>[]> {
    const { readModel, log } = this.#ports;
    const found = await this.#remember(range, counts, {
      find: (index) => users.map((user) => index.profile(viewer, user, filter, range)),
      edgeOf: ({ userTimeline }) => userTimeline!,
    });
    if (found !== undefined) return found;
    const pages = await readModel.userTimelines(viewer, users, filter, range);
    return pages.map((page, index) => connectionOf(page, log.id, (row) => postEdge(`user/${users[index]!}`, row)));
  }

  /** The first `count` of a large network, as the read model knows them now. Undefined while memory does not know them. */
  async mostFollowed(count: number): Promise<MostFollowed | undefined> {
    return (await this.#current.get())?.index.relations.mostFollowed(count);
  }

  /** What subscriptions begin with, as the read model gives it. */
  readonly handOvers: Pick<ReadModel, 'homeHandOver' | 'homeChangesHandOver'> = {
    homeHandOver: async (...args) => (await this.#handOver(...args)) ?? this.#ports.readModel.homeHandOver(...args),
    homeChangesHandOver: async (...args) => {
      const found = await this.#handOver(...args, (index) => index.hasOnlyGrownSince(args[1]));
      return found ? { ...found, gone: [], reset: false } : this.#ports.readModel.homeChangesHandOver(...args);
    },
  };

  /** Undefined if memory does not know all of the pages. */
  async #remember(range: PageRange, counts: boolean, { find, edgeOf }: FromMemory): Promise<readonly Connection<PostRow>[] | undefined> {
    if (range.take === 'last' || range.count === 0) return undefined;
    const current = await this.#current.get();
    if (current === undefined) return undefined;
    const { index, position } = current;
    const pages = find(index);
    if (!pages.every((page) => page !== undefined)) return undefined;
    const toEdge = counts ? await this.#countedEdges(edgeOf, pages) : edgeOf;
    return toEdge && pages.map(({ entries, ...page }) => connectionOf({ ...page, rows: entries, position }, this.#ports.log.id, toEdge));
  }

  /** Edges with the counts of now. Undefined if one of the posts is gone by now. */
  async #countedEdges(edgeOf: EdgeOf, pages: readonly IndexedPage[]): Promise<EdgeOf | undefined> {
    const entries = pages.flatMap((page) => page.entries);
    const rows = await this.#counts.rowsOf(entries);
    const nodes = rows && new Map(entries.map((entry, index) => [entry, rows[index]!]));
    return nodes && ((entry) => ({ cursor: edgeOf(entry).cursor, node: nodes.get(entry)! }));
  }

  async #handOver(
    viewer: UserId,
    after: Position | undefined,
    limit: number,
    knows: (index: TimelineIndex) => boolean = () => true,
  ): Promise<HandOver | undefined> {
    const current = await this.#current.get();
    if (current === undefined || after === undefined || !knows(current.index)) return undefined;
    const { position, index } = current;
    const found = index.home(viewer, true, { count: limit, before: after });
    if (found === undefined || found.hasNextPage) return undefined;
    const standing = index.relations.standingOf(viewer);
    const rows = await this.#counts.rowsOf(found.entries);
    return rows && { position, ...standing, entries: rows.toReversed() };
  }
}
