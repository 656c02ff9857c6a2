import type { PostId } from '../../model/post-id.ts';
import type { UserId } from '../../../events/ids.ts';
import { limits } from '../../../config/limits.ts';
import type { Database, Queryable } from '../../../projections/postgres/database.ts';
import type { SourceRef, SourceType } from './message.ts';

export interface TrackerRow {
  readonly id: string;
  readonly number: string;
  readonly track: readonly string[];
  readonly source: SourceType;
  readonly endpoint: string | null;
  /** Milliseconds since the epoch. */
  readonly launchedAt: number;
  readonly stoppedAt: number | null;
  readonly seen: number;
  readonly amount: number;
  readonly dropped: number;
  readonly elapsedSeconds: number;
}

export interface TrackedMessage {
  readonly number: string;
  readonly messageId: string;
  readonly authorId: string;
  readonly authorName: string;
  readonly text: string;
  readonly postId: PostId | null;
  readonly createdAt: number;
}

/** A page of rows by sequence number, newest first. */
export interface NumberRange {
  readonly take: 'first' | 'last';
  readonly count: number;
  /** Older than this. */
  readonly after?: string;
  /** Newer than this. */
  readonly before?: string;
}

export interface TrackerStore {
  /**
   * Idempotent by `commandId`. Returns null if the user has too many active trackers. `now` supplies the starting cursor for a source that
   * has no active tracker.
   */
  launch(
    owner: UserId,
    input: { commandId: string; track: readonly string[]; source: SourceRef; now: () => Promise<string> },
  ): Promise<TrackerRow | null>;
  stop(owner: UserId, id: string): Promise<TrackerRow | null>;
  find(owner: UserId, id: string): Promise<TrackerRow | null>;
  list(owner: UserId, range: NumberRange): Promise<readonly TrackerRow[]>;
  messages(tracker: string, range: NumberRange): Promise<readonly TrackedMessage[]>;
  message(owner: UserId, number: string): Promise<TrackedMessage | null>;
}

const milliseconds = (time: string) => `(extract(epoch from ${time}) * 1000)::float8`;
const trackerColumns = `tracker.id, tracker.number::text, track, tracker.type as source, nullif(tracker.name, '') as endpoint,
  ${milliseconds('launched_at')} as "launchedAt", ${milliseconds('stopped_at')} as "stoppedAt",
  (coalesce(seen_to, source.seen) - seen_from)::float8 as seen, amount::float8 as amount,
  (coalesce(dropped_to, source.dropped) - dropped_from)::float8 as dropped,
  extract(epoch from coalesce(stopped_at, now()) - launched_at)::float8 as "elapsedSeconds"`;
const trackersWithSource = 'trackers.trackers tracker join trackers.sources source using (type, name)';

const messageColumns = `number::text, message_id as "messageId", author_id as "authorId", author_name as "authorName", text, post_id as "postId",
  ${milliseconds('created_at')} as "createdAt"`;

export function createTrackerStore(database: Database): TrackerStore {
  const find = async (owner: UserId, id: string) =>
    (
      await database.query<TrackerRow>({
        text: `select ${trackerColumns} from ${trackersWithSource} where owner = $1 and tracker.id = $2`,
        values: [owner, id],
      })
    )[0] ?? null;

  return {
    find,
    async launch(owner, { commandId, track, source: { type, name }, now }) {
      const sourceKey = [type, name ?? ''];
      const cursor = await now();
      const launched = await database.transaction({}, async (db) => {
        await db.query({
          text: 'insert into trackers.sources (type, name) values ($1, $2) on conflict do nothing',
          values: sourceKey,
        });
        // The source's reader waits for this row lock and then reloads its trackers, so the new tracker misses nothing.
        await db.query({
          text: `update trackers.sources source set version = version + 1, cursor = case when exists (
              select from trackers.trackers other where (other.type, other.name) = (source.type, source.name) and stopped_at is null) then cursor else $3 end
            where type = $1 and name = $2`,
          values: [...sourceKey, cursor],
        });
        await db.query({
          text: `insert into trackers.trackers (id, owner, command_id, track, type, name, seen_from, dropped_from)
            select gen_random_uuid(), $1, $2, $3, type, name, seen, dropped from trackers.sources where type = $4 and name = $5
              and (select count(*) from trackers.trackers where owner = $1 and stopped_at is null) < ${limits.trackersPerUserMax}
            on conflict (owner, command_id) do nothing`,
          values: [owner, commandId, track, ...sourceKey],
        });
        const [found] = await db.query<{ id: string }>({
          text: 'select id from trackers.trackers where owner = $1 and command_id = $2',
          values: [owner, commandId],
        });
        return found?.id;
      });
      return launched === undefined ? null : find(owner, launched);
    },
    async stop(owner, id) {
      await database.transaction({}, (db) => stopTracker(db, owner, id));
      return find(owner, id);
    },
    list: (owner, range) =>
      page<TrackerRow>(range, 'tracker.number', (condition, order) =>
        database.query({
          text: `select ${trackerColumns} from ${trackersWithSource} where owner = $1 and ${condition} ${order}`,
          values: [owner],
        }),
      ),
    messages: (tracker, range) =>
      page<TrackedMessage>(range, 'messages.number', (condition, order) =>
        database.query({
          text: `select ${messageColumns} from trackers.messages where tracker = $1 and ${condition} ${order}`,
          values: [tracker],
        }),
      ),
    async message(owner, number) {
      const owned = 'select from trackers.trackers where id = tracker and owner = $1';
      const text = `select ${messageColumns} from trackers.messages where number = $2 and exists (${owned})`;
      return (await database.query<TrackedMessage>({ text, values: [owner, number] }))[0] ?? null;
    },
  };
}

async function stopTracker(db: Queryable, owner: UserId, id: string): Promise<void> {
  await db.query({
    text: `with ended as (
        update trackers.trackers tracker set stopped_at = now(), seen_to = source.seen, dropped_to = source.dropped
        from trackers.sources source
        where owner = $1 and id = $2 and stopped_at is null and (source.type, source.name) = (tracker.type, tracker.name)
        returning tracker.type, tracker.name)
      update trackers.sources set version = version + 1 where (type, name) in (select type, name from ended)`,
    values: [owner, id],
  });
}

/**
 * Returns rows newest first, for both `first` and `last`. `column` must be table-qualified, or it would refer to the output column that is
 * cast to text.
 */
async function page<Row>(
  { take, count, after, before }: NumberRange,
  column: string,
  read: (condition: string, order: string) => Promise<Row[]>,
): Promise<Row[]> {
  const bounds = [after !== undefined && `${column} < ${BigInt(after)}`, before !== undefined && `${column} > ${BigInt(before)}`];
  const condition = bounds.filter(Boolean).join(' and ') || 'true';
  const rows = await read(condition, `order by ${column} ${take === 'first' ? 'desc' : 'asc'} limit ${count}`);
  return take === 'first' ? rows : rows.toReversed();
}
