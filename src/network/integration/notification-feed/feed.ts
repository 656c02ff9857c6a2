import { limits } from '../../../config/limits.ts';
import { LogUnavailable, type EventLog, type RecordedCommit } from '../../../events/event-log.ts';
import type { Clock } from '../../../platform/clock.ts';
import { causesIn, findRecipients, namedRecipients, needsReadModel } from '../../feeds/notifications/recipients.ts';
import { waitForPosition } from '../../model/read-your-writes.ts';
import { commitNumberOf } from '../event-feed/cursor.ts';
import { LogReaders } from '../event-feed/log-readers.ts';
import { NotificationCursors, type Stop } from './cursor.ts';
import { loadItems, type FeedNotification, type ItemPorts } from './items.ts';
import type { CaughtUp } from '../../../projections/runner/caught-up.ts';
import { selectedKinds, type Inclusions } from '../../feeds/notifications/notification.ts';

// The feed has no queue and no table. It finds the candidates in the log, and asks the read model which of them are notified. Unlike an
// event, a notification is therefore decided when it is read: one that was undone or hidden in the meantime is left out.

interface Ports extends ItemPorts {
  readonly log: EventLog;
  readonly clock: Clock;
  readonly caughtUp: CaughtUp;
}

export interface NotificationQuery extends Omit<Inclusions, 'includeRecords'> {
  /** A cursor, or `now`. By default, the page starts at the beginning of the log. */
  readonly after?: string | null | undefined;
  readonly limit: number;
  /** How long to wait at the end of the log for a notification. */
  readonly waitMs: number;
  /** Ends the page early. It is still valid. */
  readonly signal: AbortSignal;
}

export interface NotificationPage {
  readonly notifications: readonly (FeedNotification & { readonly id: string })[];
  readonly next: string;
  readonly hasMore: boolean;
}

type Wanted = Pick<NotificationQuery, 'limit' | 'groupThreads'>;

interface Step {
  readonly notifications: NotificationPage['notifications'];
  readonly reached: Stop;
}

/** Bounds the work of a request in which nobody is notified, together with `feedScanCommitsMax`. */
const stepsMax = 50;

/** Reads every user's notifications in the order of the log. It stores nothing about consumers, and does no work without them. */
export class NotificationFeed {
  readonly #ports: Ports;
  readonly #cursors: NotificationCursors;
  readonly #readers: LogReaders;

  constructor(ports: Ports) {
    this.#ports = ports;
    this.#cursors = new NotificationCursors(ports.log);
    this.#readers = new LogReaders(ports);
  }

  /** @throws {FeedError}, {LogUnavailable}, NOT_CAUGHT_UP */
  async read({ after, limit, waitMs, signal, ...inclusions }: NotificationQuery): Promise<NotificationPage> {
    const { log, clock, caughtUp } = this.#ports;
    const kinds = new Set(['MESSAGE', ...selectedKinds(inclusions)]);
    const { groupThreads } = inclusions;
    const deadline = clock.monotonicMs() + waitMs;
    let reached = await this.#cursors.resolve(after ?? undefined);
    const scanEnd = commitNumberOf(reached) + limits.feedScanCommitsMax;
    const tail = (await log.tail())?.position;
    const end = tail?.commit ?? 0;
    const hasMore = (): boolean => !isAtEndOfCommit(reached) || commitNumberOf(reached) < end;
    // A block or an unlike that was acknowledged before this request must count, although it may lie far beyond the page.
    if (hasMore()) await waitForPosition({ logId: log.id, caughtUp }, ['network'], tail);
    const notifications: NotificationPage['notifications'][number][] = [];
    for (let steps = 0; notifications.length < limit && commitNumberOf(reached) < scanEnd && !signal.aborted;) {
      const timeoutMs = hasMore() ? limits.feedReadTimeoutMs : deadline - clock.monotonicMs();
      if (hasMore() ? ++steps > stepsMax : notifications.length > 0 || timeoutMs <= 0) break;
      const step = await this.#step(reached, { limit: limit - notifications.length, groupThreads }, timeoutMs, signal);
      if (step === undefined && hasMore() && !signal.aborted) throw new LogUnavailable('the event log is not delivering commits');
      notifications.push(...(step?.notifications.filter(({ kind }) => kinds.has(kind)) ?? []));
      reached = step?.reached ?? reached;
    }
    return { notifications, next: this.#cursors.format(reached), hasMore: hasMore() };
  }

  close(): Promise<void> {
    return this.#readers.close();
  }

  /** Returns undefined if no commit arrived in time. */
  async #step(from: Stop, wanted: Wanted, timeoutMs: number, signal: AbortSignal): Promise<Step | undefined> {
    if (!isAtEndOfCommit(from)) return this.#examine([from.commit!], from, wanted);
    const reader = this.#readers.acquire(commitNumberOf(from));
    try {
      const commits = await reader.peek(timeoutMs, signal);
      if (commits.length === 0) return undefined;
      const step = await this.#examine(commits, from, wanted);
      reader.skipTo(commitNumberOf(step.reached));
      return step;
    } finally {
      this.#readers.release(reader);
    }
  }

  /** Examines up to `limit` candidates after `from`. */
  async #examine(commits: readonly RecordedCommit[], from: Stop, { limit, groupThreads }: Wanted): Promise<Step> {
    const { log, database, caughtUp } = this.#ports;
    const { id: logId, namespace } = log;
    const firstIndex = from.recipient ? from.index : from.index + 1;
    const causes = causesIn(logId, commits)
      .map((cause) => ({ ...cause, groupThreads }))
      .filter(({ position }) => position.commit > commitNumberOf(from) || position.index >= firstIndex)
      .filter((cause) => needsReadModel(cause) || namedRecipients(cause, namespace)[1].length > 0);
    await waitForPosition({ logId, caughtUp }, ['network'], causes.at(-1)?.position);
    const isResumed = causes[0]?.position.commit === commitNumberOf(from) && causes[0].position.index === from.index;
    const candidates = await findRecipients({ database, namespace }, causes, { limit, after: isResumed ? from.recipient : undefined });
    const items = candidates.length > 0 ? await loadItems(this.#ports, candidates) : [];
    const byNumber = new Map(commits.map((commit) => [commit.commit, commit]));
    const stops = candidates.map(({ cause: { position }, recipient }) => ({
      commit: byNumber.get(position.commit),
      index: position.index,
      recipient,
    }));
    const last = commits.at(-1)!;
    return {
      notifications: items.flatMap((item, index) => (item ? { id: this.#cursors.format(stops[index]!), ...item } : [])),
      reached: candidates.length === limit ? stops.at(-1)! : { commit: last, index: last.events.length - 1 },
    };
  }
}

const isAtEndOfCommit = ({ commit, index, recipient }: Stop): boolean =>
  commit === undefined || (recipient === undefined && index >= commit.events.length - 1);
