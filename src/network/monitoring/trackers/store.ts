import type { PostId } from '../../model/values/post-id.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Database } from '../../../projections/postgres/database.ts';
import type { SourceType } from './message.ts';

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
  /** Finds the tracker that a command launched. Only `commandId` identifies those of earlier versions, whose ids were random. */
  findLaunched(owner: UserId, id: string, commandId: string): Promise<TrackerRow | null>;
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
  greatest(extract(epoch from coalesce(stopped_at, now()) - launched_at), 0)::float8 as "elapsedSeconds"`;
const trackersWithSource = 'trackers.trackers tracker join trackers.sources source using (type, name)';

const messageColumns = `number::text, message_id as "messageId", author_id as "authorId", author_name as "authorName", text, post_id as "postId",
  ${milliseconds('created_at')} as "createdAt"`;

export function createTrackerStore(database: Database): TrackerStore {
  async function findWhere(condition: string, ...values: string[]): Promise<TrackerRow | null> {
    const text = `select ${trackerColumns} from ${trackersWithSource} where owner = $1 and (${condition})`;
    return (await database.query<TrackerRow>({ text, values }))[0] ?? null;
  }

  return {
    find: (owner, id) => findWhere('tracker.id = $2', owner, id),
    findLaunched: (owner, id, commandId) => findWhere('tracker.id = $2 or command_id = $3', owner, id, commandId),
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
