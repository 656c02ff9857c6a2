import { createReadStream } from 'node:fs';
import { createInterface } from 'node:readline';
import { parseCommandId, parseAccountKey, parseUserId, userIdOf, type CommandId, type LogId, type UserId } from '../../events/ids.ts';
import { parsePostId, type PostId } from '../../network/model/values/post-id.ts';
import { parsePosition, type Position } from '../../events/position.ts';
import { parseCursor } from '../../gateway/cursors.ts';
import { parseRecord } from '../../platform/json.ts';
import { limits } from '../../config/limits.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';

// Load clients record their responses and subscription events as NDJSON, and verify compares them with the log. Line order matters only
// within one subscriber.

/** Identifies a user by `handle` (case-insensitive) or by `userId`. */
export type UserReference = { readonly handle: string } | { readonly userId: string };

/** `--acknowledged FILE`: the final outcome of a command, after all retries. The client must have chosen the command id. */
export type CommandRecord = UserReference & {
  readonly commandId: string;
  /**
   * `accepted`: a position and no userErrors. `rejected`: userErrors. `unknown`: no response, so the command may or may not have been
   * applied.
   */
  readonly outcome: 'accepted' | 'rejected' | 'unknown';
  /** The position in the mutation's payload. */
  readonly position?: string;
  /** The name of the mutation, for the report. */
  readonly type?: string;
};

const subscribedTimelines = ['home', 'changes', 'user', 'notifications'] as const;
export type SubscribedTimeline = (typeof subscribedTimelines)[number];

/**
 * `--pushes FILE`: the events that a subscriber received across all its connections. After a disconnect, it must resume with `after` and
 * its last cursor.
 * - `subscribed` comes first. `timeline` selects the user's home timeline, its changes, the user's own posts, or notifications. `since` is
 *   the position from which all events are expected; it defaults to the first event.
 * - `pushed` records each event, in order. For changes, it records `PostAdded`, and `removed` and `reset` record the other kinds.
 * - `until` comes last. It is the position up to which all events are expected; it defaults to the last event.
 */
export type PushRecord =
  | (UserReference & {
      readonly kind: 'subscribed';
      readonly subscriber: string;
      readonly timeline: SubscribedTimeline;
      readonly since?: string;
    })
  | {
      readonly kind: 'pushed' | 'removed';
      readonly subscriber: string;
      readonly postId: string;
      /** The post's creation time and its delivery latency. Only for measurements. */
      readonly createdAt?: string;
      readonly delayMs?: number;
    }
  | { readonly kind: 'reset'; readonly subscriber: string; readonly position: string }
  /** A notification. */
  | { readonly kind: 'pushed'; readonly subscriber: string; readonly cursor: string }
  | { readonly kind: 'until'; readonly subscriber: string; readonly position: string };

export interface RecordedResponse {
  readonly userId: UserId;
  readonly commandId: CommandId;
  readonly outcome: CommandRecord['outcome'];
  readonly position: Position | undefined;
  readonly type: string;
}

export interface Subscriber {
  readonly name: string;
  readonly timeline: SubscribedTimeline;
  readonly userId: UserId;
  readonly since: Position | undefined;
  until: Position | undefined;
  /** In delivery order. */
  readonly pushes: PostId[];
  /** Posts for which a removal event was delivered. */
  readonly removed: Set<PostId>;
  /** The position of the last reset. Nothing before it is expected. */
  resetAt: Position | undefined;
  /** The positions of the delivered notifications, in delivery order. */
  readonly notified: Position[];
}

interface Log {
  readonly id: LogId;
  readonly namespace: string;
}

/** @throws {OperationFailed} at the first invalid line. */
export async function* readCommandRecords(file: string, log: Log): AsyncGenerator<RecordedResponse> {
  for await (const { record, lineError } of readJsonLines(file, Infinity)) {
    const commandId = parseCommandId(stringOrEmpty(record['commandId']));
    if (commandId === undefined) throw lineError('"commandId" is missing or invalid');
    const outcome = (['accepted', 'rejected', 'unknown'] as const).find((name) => name === record['outcome']);
    if (outcome === undefined) throw lineError('"outcome" must be accepted, rejected or unknown');
    const type = typeof record['type'] === 'string' ? record['type'] : 'command';
    yield {
      userId: parseUserReference(record, log, lineError),
      commandId,
      outcome,
      position: parsePositionField(record, 'position', log, lineError),
      type,
    };
  }
}

/** @throws {OperationFailed} at the first invalid line. */
export async function readPushRecords(file: string, log: Log): Promise<Subscriber[]> {
  const subscribers = new Map<string, Subscriber>();
  /** Interns post ids, because many subscribers receive the same post. */
  const postIds = new Map<PostId, PostId>();
  for await (const { record, lineError } of readJsonLines(file, limits.verifyRecordsMax)) {
    const { kind, subscriber: name } = record;
    if (typeof name !== 'string' || name === '') throw lineError('"subscriber" is missing');
    const known = subscribers.get(name);
    if (kind === 'subscribed') {
      const timeline = subscribedTimelines.find((each) => each === record['timeline']);
      if (known) throw lineError(`"${name}" has already subscribed`);
      if (timeline === undefined) throw lineError(`"timeline" must be one of ${subscribedTimelines.join(', ')}`);
      const since = parsePositionField(record, 'since', log, lineError);
      const received = { until: undefined, pushes: [], removed: new Set<PostId>(), resetAt: undefined, notified: [] };
      subscribers.set(name, { name, timeline, userId: parseUserReference(record, log, lineError), since, ...received });
    } else if (known === undefined) {
      throw lineError(`"${name}" has not subscribed yet`);
    } else if (kind === 'pushed' && known.timeline === 'notifications') {
      known.notified.push(parseNotificationCursor(record, log, lineError));
    } else if (kind === 'pushed' || kind === 'removed') {
      const postId = parsePostId(stringOrEmpty(record['postId']));
      if (postId === undefined) throw lineError('"postId" is missing or invalid');
      if (!postIds.has(postId)) postIds.set(postId, postId);
      if (kind === 'pushed') known.pushes.push(postIds.get(postId)!);
      else known.removed.add(postIds.get(postId)!);
    } else if (kind === 'reset') {
      known.resetAt = parsePositionField(record, 'position', log, lineError);
    } else if (kind === 'until') {
      known.until = parsePositionField(record, 'position', log, lineError);
    } else {
      throw lineError('"kind" must be subscribed, pushed, removed, reset or until');
    }
  }
  return [...subscribers.values()];
}

function stringOrEmpty(value: unknown): string {
  return typeof value === 'string' ? value : '';
}

function parseNotificationCursor({ cursor }: Readonly<Record<string, unknown>>, log: Log, lineError: LineError): Position {
  try {
    return parseCursor('notifications', stringOrEmpty(cursor), log.id);
  } catch {
    throw lineError('"cursor" is missing or is not a notification cursor');
  }
}

type LineError = (message: string) => OperationFailed;

function parseUserReference({ handle, userId }: Readonly<Record<string, unknown>>, log: Log, lineError: LineError): UserId {
  const known = parseAccountKey(stringOrEmpty(handle));
  const id = parseUserId(stringOrEmpty(userId)) ?? (known && userIdOf(known, log.namespace));
  if (id === undefined) throw lineError('"handle" or "userId" is missing or invalid');
  return id;
}

function parsePositionField(record: Readonly<Record<string, unknown>>, name: string, log: Log, lineError: LineError): Position | undefined {
  const text = record[name];
  if (text === undefined || text === null) return undefined;
  const position = parsePosition(stringOrEmpty(text));
  if (position === undefined) throw lineError(`"${name}" is not a valid position`);
  if (position.logId !== log.id) throw lineError(`"${name}" is a position of another log`);
  return position;
}

async function* readJsonLines(
  file: string,
  recordsMax: number,
): AsyncGenerator<{ record: Readonly<Record<string, unknown>>; lineError: LineError }> {
  let number = 0;
  const lineError = (message: string) => new OperationFailed('RECORD_INVALID', `${file}:${number}: ${message}`);
  try {
    for await (const line of createInterface({ input: createReadStream(file), crlfDelay: Infinity })) {
      number += 1;
      if (line.trim() === '') continue;
      if (number > recordsMax) throw lineError(`a file can contain at most ${recordsMax} records`);
      const record = parseRecord(line);
      if (record === undefined) throw lineError('expected a JSON object');
      yield { record, lineError };
    }
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'EACCES' || code === 'EISDIR')
      throw new OperationFailed('NO_SUCH_FILE', `${file}: cannot be read (${code})`, { cause });
    throw cause;
  }
}
