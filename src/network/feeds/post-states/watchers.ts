import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import type { LiveStream } from '../../../gateway/live/live-stream.ts';
import type { Clock } from '../../../platform/clock.ts';
import { SetsByKey } from '../../../platform/collections/large-collections.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { FeedItem } from '../../model/live/feed-item.ts';
import type { FeedEvent, LiveUpdates } from '../../model/live/watchers.ts';
import { findChanges, type Changes } from './changes.ts';
import { Watch, type ReadPost } from './watch.ts';

// Changes are collected, and sent in rounds with a pause after each. A round queues an empty item for each affected subscription, unless it
// already has one. The posts are read for the viewer when that item is sent, so a slow client gets only their latest state.

interface Ports {
  readonly database: Queryable;
  readonly clock: Clock;
}

/** The subscriptions that are served at once, and so share one statement for their posts. */
const groupSize = 50;

const noChanges = () => ({ written: new Set<string>(), counted: new Set<string>(), viewers: new Set<UserId>(), owners: new Set<UserId>() });

/** A gateway's `postStates` subscriptions. */
export class PostStateWatchers {
  readonly #ports: Ports;
  readonly #closing = new AbortController();
  /** For each open subscription, the function that queues its next event. */
  readonly #senders = new Map<Watch, () => void>();
  readonly #byPost = new SetsByKey<string, Watch>();
  readonly #byViewer = new SetsByKey<UserId | null, Watch>();
  readonly #byOwner = new SetsByKey<UserId | null, Watch>();
  /** The changes for the next round. */
  #pending: ReturnType<typeof noChanges> | undefined;
  #isRunning = false;

  constructor(ports: Ports) {
    this.#ports = ports;
  }

  watch(updates: LiveUpdates, viewerId: UserId | null, ids: readonly string[], readPost: ReadPost): Promise<LiveStream<FeedItem>> {
    const watch = new Watch(ids, readPost);
    let isQueued = false;
    let owners: readonly (UserId | null)[] = [];
    const indexOwners = () => {
      for (const owner of owners) this.#byOwner.remove(owner, watch);
      owners = this.#senders.has(watch) ? watch.owners : [];
      for (const owner of owners) this.#byOwner.add(owner, watch);
    };
    const join: Parameters<LiveUpdates['watch']>[2] = (stream, position) => {
      const send = () => {
        if (isQueued) return;
        isQueued = true;
        stream.push({ position, loaded: false, isRemoved: false });
      };
      this.#senders.set(watch, send);
      this.#byViewer.add(viewerId, watch);
      for (const id of watch.ids) this.#byPost.add(id, watch);
      indexOwners();
      send();
      return () => {
        this.#senders.delete(watch);
        this.#byViewer.remove(viewerId, watch);
        for (const id of watch.ids) this.#byPost.remove(id, watch);
        indexOwners();
      };
    };
    return updates.watch('postStates', this, join, async ([item]) => {
      isQueued = false;
      const postStates = await watch.read();
      if (owners.includes(null)) indexOwners();
      Object.assign(item!, { loaded: true, isRemoved: postStates.length === 0, postStates });
    });
  }

  async onEvents(events: readonly FeedEvent[]): Promise<void> {
    this.#collect(await findChanges(this.#ports.database, events));
    if (!this.#isRunning) void this.#runRounds();
  }

  close(): void {
    this.#closing.abort();
  }

  /** Keeps the changes that concern a subscription. The cost does not depend on the number of subscribers. */
  #collect({ written, counted, viewers, owners }: Changes): void {
    const pending = () => (this.#pending ??= noChanges());
    for (const id of written) if (this.#byPost.get(id).size > 0) pending().written.add(id);
    for (const id of counted) if (this.#byPost.get(id).size > 0) pending().counted.add(id);
    for (const id of viewers) if (this.#byViewer.get(id).size > 0) pending().viewers.add(id);
    for (const id of owners) if (this.#byOwner.get(id).size + this.#byOwner.get(null).size > 0) pending().owners.add(id);
  }

  async #runRounds(): Promise<void> {
    const { clock } = this.#ports;
    const { signal } = this.#closing;
    this.#isRunning = true;
    while (this.#pending !== undefined && !signal.aborted) {
      const stale = this.#markStale(this.#pending);
      this.#pending = undefined;
      for (const [index, watch] of stale.entries()) {
        if (index > 0 && index % groupSize === 0) await clock.sleep((1_000 * groupSize) / limits.postStateEventsPerSecondMax, signal);
        this.#senders.get(watch)?.();
      }
      if (stale.length > 0) await clock.sleep(limits.postStatesIntervalMs, signal);
    }
    this.#isRunning = false;
  }

  /** Returns the subscriptions that have posts to read. */
  #markStale({ written, counted, viewers, owners }: ReturnType<typeof noChanges>): Watch[] {
    const stale = new Set<Watch>();
    const mark = (watches: Iterable<Watch>, change: (watch: Watch) => void) => {
      for (const watch of watches) {
        change(watch);
        if (watch.isStale) stale.add(watch);
      }
    };
    // Counts come last, so that removals are sent early in a long round.
    for (const id of viewers) mark(this.#byViewer.get(id), (watch) => watch.markAccessChanged());
    if (owners.size > 0)
      mark(new Set([...owners, null].flatMap((id) => [...this.#byOwner.get(id)])), (watch) => watch.markAccessChanged(owners));
    for (const id of written) mark(this.#byPost.get(id), (watch) => watch.markWritten(id));
    for (const id of counted) mark(this.#byPost.get(id), (watch) => watch.markCounted(id));
    return [...stale];
  }
}
