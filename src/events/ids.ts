import { v4 as uuidV4, v5 as uuidV5, v7 as uuidV7 } from 'uuid';
import type { Clock } from '../platform/clock.ts';
import { limits } from '../config/limits.ts';
import type { Random } from '../platform/random.ts';
import type { Branded } from '../platform/branded.ts';
import type { Handle } from '../platform/handle.ts';

/** UUIDv5 of a handle in the log's name space. So the stream of a user follows from the handle, and the first to register it owns the stream. */
export type UserId = Branded<string, 'UserId'>;
/** 1 to 100 printable characters, chosen by the client or made by the gateway. */
export type CommandId = Branded<string, 'CommandId'>;
export type RunId = Branded<string, 'RunId'>;
/** The name of a stream: `user-<UserId>`, `runs`, or `process-<name>`. */
export type StreamName = Branded<string, 'StreamName'>;
/** UUID made with the log; positions and cursors of another log are refused. */
export type LogId = Branded<string, 'LogId'>;

const uuid = /^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$/;
const uuid7 = /^[0-9a-f]{8}-[0-9a-f]{4}-7[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}$/;
const userStream = /^user-([0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12})$/;
const handlePattern = new RegExp(`^[A-Za-z0-9_]{1,${limits.handleLengthMax}}$`);
// Printable, no control characters: a command id appears in logs and metadata.
const commandIdPattern = new RegExp(`^[^\\p{C}]{1,${limits.commandIdLengthMax}}$`, 'u');

export const runsStream = 'runs' as StreamName;

/** The handle in lower case, or undefined. Checked before lower-casing, which turns the Kelvin sign into an ordinary k. */
export function parseHandle(text: string): Handle | undefined {
  return handlePattern.test(text) ? (text.toLowerCase() as Handle) : undefined;
}

export function parseUserId(text: string): UserId | undefined {
  return uuid.test(text) ? (text as UserId) : undefined;
}

export function parseCommandId(text: string): CommandId | undefined {
  return commandIdPattern.test(text) ? (text as CommandId) : undefined;
}

export function parseRunId(text: string): RunId | undefined {
  return isTimedId(text) ? (text as RunId) : undefined;
}

export function parseLogId(text: string): LogId | undefined {
  return uuid.test(text) ? (text as LogId) : undefined;
}

/** `namespace`: the random name space of the log, a UUID (`EventLog.namespace`). */
export function userIdOf(handle: Handle, namespace: string): UserId {
  return uuidV5(handle, namespace) as UserId;
}

export function userStreamOf(userId: UserId): StreamName {
  return `user-${userId}` as StreamName;
}

/** The user whose stream it is, or undefined for streams of the system. */
export function userOfStream(stream: StreamName): UserId | undefined {
  return userStream.exec(stream)?.[1] as UserId | undefined;
}

/** UUIDv7: it begins with the time when it was made. */
export function newTimedId(clock: Clock, random: Random): string {
  return uuidV7({ msecs: clock.now(), random: random.bytes(16) });
}

export function isTimedId(text: string): boolean {
  return uuid7.test(text);
}

export function newRunId(clock: Clock, random: Random): RunId {
  return newTimedId(clock, random) as RunId;
}

export function newCommandId(random: Random): CommandId {
  return Buffer.from(random.bytes(16)).toString('base64url') as CommandId;
}

export function newLogId(random: Random): LogId {
  return uuidV4({ random: random.bytes(16) }) as LogId;
}

/** The id of one stored event, for engines that need one. */
export function newEventId(random: Random): string {
  return uuidV4({ random: random.bytes(16) });
}

/** A random name space for the ids of users: made once, with the log. */
export function newNamespace(random: Random): string {
  return uuidV4({ random: random.bytes(16) });
}
