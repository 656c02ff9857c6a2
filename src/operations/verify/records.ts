import { createReadStream } from 'node:fs';
import { createInterface } from 'node:readline';
import { parseCommandId, parseHandle, parseUserId, userIdOf } from '../../events/ids.ts';
import { parsePostId } from '../../network/model/post-id.ts';
import type { CommandId, LogId, UserId } from '../../events/ids.ts';
import type { PostId } from '../../network/model/post-id.ts';
import { parsePosition } from '../../events/position.ts';
import type { Position } from '../../events/position.ts';
import { parseCursor } from '../../gateway/cursors.ts';
import { parseRecord } from '../../platform/json.ts';
import { limits } from '../../config/limits.ts';
import { JobFailed } from '../jobs/job-failed.ts';

// Load clients write down what they were answered and pushed, and verify compares it with the log. The files have a JSON object on each line.
// Only the order of the lines of one subscriber matters.

/** The user: `handle` in upper or lower case, or `userId`. */
export type WhoRecord = { readonly handle: string } | { readonly userId: string };

/** `--acknowledged FILE`: the last answer to a command, after all its repetitions. The client must have chosen the command's id. */
export type CommandRecord = WhoRecord & {
  readonly commandId: string;
  /** `accepted`: no userErrors, and a position. `rejected`: userErrors. `unknown`: no answer, so the command may have had an effect or not. */
  readonly outcome: 'accepted' | 'rejected' | 'unknown';
  /** As in the payload. */
  readonly position?: string;
  /** The name of the mutation, for the report. */
  readonly type?: string;
};

const subscribedTimelines = ['home', 'changes', 'user', 'notifications'] as const;
export type SubscribedTimeline = (typeof subscribedTimelines)[number];

/**
 * `--pushes FILE`: what a subscriber got over all its connections. After a broken one it must resume with `after` and its last cursor.
 * - `subscribed` comes first: the home timeline of a user, the changes of it, the user's own posts, or the user's notifications. `since`: the position from
 *   which it should have got everything. Without it, nothing before the first push is expected.
 * - `pushed`: one for each push, in their order. Of changes, those of `PostAdded`; `removed` and `reset` stand for the others.
 * - `until` comes last: the position up to which it waited for everything. Without it, nothing after the last push is expected.
 */
export type PushRecord =
  | (WhoRecord & {
      readonly kind: 'subscribed';
      readonly subscriber: string;
      readonly timeline: SubscribedTimeline;
      readonly since?: string;
    })
  | {
      readonly kind: 'pushed' | 'removed';
      readonly subscriber: string;
      readonly postId: string;
      /** For those who measure: when the post was created, and how many milliseconds later it was here. */
      readonly createdAt?: string;
      readonly delayMs?: number;
    }
  | { readonly kind: 'reset'; readonly subscriber: string; readonly position: string }
  /** Of a notification. */
  | { readonly kind: 'pushed'; readonly subscriber: string; readonly cursor: string }
  | { readonly kind: 'until'; readonly subscriber: string; readonly position: string };

export interface CommandAnswer {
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
  /** In the order in which they came. */
  readonly pushes: PostId[];
  /** Posts that it was told are gone. */
  readonly removed: Set<PostId>;
  /** Where it had to begin anew for the last time: nothing before that is expected. */
  resetAt: Position | undefined;
  /** Where its notifications stand, in the order in which they came. */
  readonly notified: Position[];
}

interface Log {
  readonly id: LogId;
  readonly namespace: string;
}

/** @throws {JobFailed} which names the first wrong line. */
export async function* readCommandRecords(file: string, log: Log): AsyncGenerator<CommandAnswer> {
  for await (const { record, wrong } of linesOf(file, Infinity)) {
    const commandId = parseCommandId(textOf(record['commandId']));
    if (commandId === undefined) throw wrong('"commandId" is missing or none');
    const outcome = (['accepted', 'rejected', 'unknown'] as const).find((name) => name === record['outcome']);
    if (outcome === undefined) throw wrong('"outcome" is accepted, rejected or unknown');
    const type = typeof record['type'] === 'string' ? record['type'] : 'command';
    yield { userId: whoOf(record, log, wrong), commandId, outcome, position: positionOf(record, 'position', log, wrong), type };
  }
}

/** @throws {JobFailed} which names the first wrong line. */
export async function readPushRecords(file: string, log: Log): Promise<Subscriber[]> {
  const subscribers = new Map<string, Subscriber>();
  /** Many get the same post, and share one text of its id. */
  const postIds = new Map<PostId, PostId>();
  for await (const { record, wrong } of linesOf(file, limits.verifyRecordsMax)) {
    const { kind, subscriber: name } = record;
    if (typeof name !== 'string' || name === '') throw wrong('"subscriber" is missing');
    const known = subscribers.get(name);
    if (kind === 'subscribed') {
      const timeline = subscribedTimelines.find((each) => each === record['timeline']);
      if (known) throw wrong(`"${name}" has subscribed before`);
      if (timeline === undefined) throw wrong(`"timeline" is ${subscribedTimelines.join(', ')}`);
      const since = positionOf(record, 'since', log, wrong);
      const got = { until: undefined, pushes: [], removed: new Set<PostId>(), resetAt: undefined, notified: [] };
      subscribers.set(name, { name, timeline, userId: whoOf(record, log, wrong), since, ...got });
    } else if (known === undefined) {
      throw wrong(`"${name}" has not subscribed before`);
    } else if (kind === 'pushed' && known.timeline === 'notifications') {
      known.notified.push(notifiedAt(record, log, wrong));
    } else if (kind === 'pushed' || kind === 'removed') {
      const postId = parsePostId(textOf(record['postId']));
      if (postId === undefined) throw wrong('"postId" is missing or none');
      if (!postIds.has(postId)) postIds.set(postId, postId);
      if (kind === 'pushed') known.pushes.push(postIds.get(postId)!);
      else known.removed.add(postIds.get(postId)!);
    } else if (kind === 'reset') {
      known.resetAt = positionOf(record, 'position', log, wrong);
    } else if (kind === 'until') {
      known.until = positionOf(record, 'position', log, wrong);
    } else {
      throw wrong('"kind" is subscribed, pushed, removed, reset or until');
    }
  }
  return [...subscribers.values()];
}

function textOf(value: unknown): string {
  return typeof value === 'string' ? value : '';
}

function notifiedAt({ cursor }: Readonly<Record<string, unknown>>, log: Log, wrong: Wrong): Position {
  try {
    return parseCursor('notifications', textOf(cursor), log.id);
  } catch {
    throw wrong('"cursor" is missing, or none of a notification');
  }
}

type Wrong = (what: string) => JobFailed;

function whoOf({ handle, userId }: Readonly<Record<string, unknown>>, log: Log, wrong: Wrong): UserId {
  const known = parseHandle(textOf(handle));
  const who = parseUserId(textOf(userId)) ?? (known && userIdOf(known, log.namespace));
  if (who === undefined) throw wrong('"handle" or "userId" is missing or none');
  return who;
}

function positionOf(record: Readonly<Record<string, unknown>>, name: string, log: Log, wrong: Wrong): Position | undefined {
  const text = record[name];
  if (text === undefined || text === null) return undefined;
  const position = parsePosition(textOf(text));
  if (position === undefined) throw wrong(`"${name}" is no position`);
  if (position.logId !== log.id) throw wrong(`"${name}" is a position of another log`);
  return position;
}

async function* linesOf(file: string, recordsMax: number): AsyncGenerator<{ record: Readonly<Record<string, unknown>>; wrong: Wrong }> {
  let number = 0;
  const wrong = (what: string) => new JobFailed('RECORD_INVALID', `${file}:${number}: ${what}`);
  try {
    for await (const line of createInterface({ input: createReadStream(file), crlfDelay: Infinity })) {
      number += 1;
      if (line.trim() === '') continue;
      if (number > recordsMax) throw wrong(`a file holds at most ${recordsMax} records`);
      const record = parseRecord(line);
      if (record === undefined) throw wrong('a JSON object is wanted');
      yield { record, wrong };
    }
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'EACCES' || code === 'EISDIR')
      throw new JobFailed('NO_SUCH_FILE', `${file}: cannot be read (${code})`, { cause });
    throw cause;
  }
}
