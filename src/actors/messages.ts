import type { Position } from '../events/position.ts';
import type { NonEmpty } from '../events/event-log.ts';
import { parseCommandId, parseUserId, type CommandId, type UserId } from '../events/ids.ts';
import { limits } from '../config/limits.ts';
import type { Message } from '../transport/transport.ts';
import { definitionOf, parseString, type Command, type CommandFormats, type Decider, type ReplyFields, type Rejection } from './decider.ts';
import { isRecord } from '../platform/json.ts';
import { oldestSupported } from './cluster/oldest-supported.ts';
import type { Deadline } from './deadline.ts';

/** A command addressed to the actor of `userId`. */
export interface CommandEnvelope {
  readonly userId: UserId;
  readonly commandId: CommandId;
  /** True if the client chose the id and may retry with it. The command is then recorded in the log even if it changes nothing. */
  readonly clientChose: boolean;
  /** After this, the sender has stopped waiting and the actor must not execute the command. */
  readonly deadline: Deadline;
  readonly command: Command;
}

export type CommandReply =
  /**
   * `repeated` is true if the command was a retry or changed nothing. With `noted`, the log still grew, to record the client's command id.
   * `position` is that of the command's last event, or the head of the user's stream if it has no events.
   */
  | ({ readonly outcome: 'accepted'; readonly position: Position; readonly repeated: boolean; readonly noted?: true } & ReplyFields)
  | { readonly outcome: 'rejected'; readonly rejection: Rejection }
  /** The command was not executed. Retry after `retryAfterMs`. */
  | { readonly outcome: 'overloaded'; readonly retryAfterMs: number }
  /**
   * The command was not executed. `stopping` means that the node is shutting down, and `upgrade-in-progress` that some node cannot yet read
   * the command or its events.
   */
  | { readonly outcome: 'unavailable'; readonly reason: 'log-unavailable' | 'stopping' | 'deadline-passed' | 'upgrade-in-progress' }
  /** `isDamaged` means that the user's stream cannot be read until an operator repairs the log. */
  | { readonly outcome: 'unavailable'; readonly reason: 'log-unavailable'; readonly isDamaged: true }
  /** The command may or may not have been executed. Retry with the same command id. */
  | { readonly outcome: 'unknown' };

export const isStreamDamaged = (reply: CommandReply | undefined): boolean => reply !== undefined && 'isDamaged' in reply;

// The wire format of commands and replies. Messages from other nodes are validated here, and trusted afterwards.
//
// A message contains commands for one user with a shared deadline, and has a format number. A higher format only adds commands that older
// nodes do not support. Each command declares its format (see `decider.ts`), and a message uses the highest format among its commands.
// Replies use the format of the request.

export function newestFormat(formats: CommandFormats): number {
  return Math.max(oldestSupported.messages, ...Object.values(formats));
}

/** Returns the lowest format that supports all of these commands. It is never one that an unsupported node would accept. */
export function requiredFormat(commands: readonly Pick<CommandEnvelope, 'command'>[], decider: Decider): number {
  let format: number = oldestSupported.messages;
  for (const { command } of commands)
    format = Math.max(format, definitionOf(command, decider).requiredFormat?.(command) ?? decider.formats[command.type]!);
  return format;
}

/**
 * Why a node refused a message without executing any of it. `placed-elsewhere` means that the node does not own the user's shard, according
 * to its own view. The other values indicate a version mismatch or a bug.
 */
export type Refusal = 'unknown-type' | 'newer-format' | 'malformed' | 'placed-elsewhere';
const refusalFormat = 1;

/** Builds a message from up to `limits.commandsTogetherMax` commands with the same user and deadline. */
export function commandMessage(envelopes: NonEmpty<CommandEnvelope>, decider: Decider): Message {
  const { userId, deadline } = envelopes[0];
  const commands = envelopes.map(({ commandId, clientChose, command }) => ({ commandId, clientChose, command }));
  return { type: 'Command', format: requiredFormat(envelopes, decider), body: { userId, deadline, commands } };
}

/** `format` must be the format of the request. */
export function replyMessage(replies: readonly CommandReply[], format: number): Message {
  return { type: 'Answer', format, body: replies };
}

export function refusalMessage(refusal: Refusal): Message {
  return { type: 'Refusal', format: refusalFormat, body: { refusal } };
}

export function readCommandMessage(message: Message, decider: Decider): NonEmpty<CommandEnvelope> | Refusal {
  const { type, format, body } = message;
  if (type !== 'Command') return 'unknown-type';
  // Finding the newest format reads every command's, and nearly all messages have the oldest.
  if (format > oldestSupported.messages && format > newestFormat(decider.formats)) return 'newer-format';
  const parsedBody = parseMessageBody(body);
  if (!parsedBody) return 'malformed';
  const { commands } = parsedBody;
  if (!Array.isArray(commands) || commands.length > limits.commandsTogetherMax) return 'malformed';
  return parseAll(commands, (each) => parseEnvelope(each, parsedBody, decider)) ?? 'malformed';
}

/** Returns one reply per command, in order. */
export function readReplyMessage({ type, format, body }: Message, decider: Decider): readonly CommandReply[] | Refusal {
  if (type === 'Refusal') return format === refusalFormat ? (body as { refusal: Refusal }).refusal : 'newer-format';
  if (type !== 'Answer') return 'unknown-type';
  return (Array.isArray(body) && parseAll(body, (each) => parseReply(each, decider))) || 'malformed';
}

interface CommandMessageBody extends Pick<CommandEnvelope, 'userId' | 'deadline'> {
  readonly commands: unknown;
}

function parseMessageBody(body: unknown): CommandMessageBody | undefined {
  if (!isRecord(body)) return undefined;
  const userId = parseString(body['userId'], parseUserId);
  const deadline = parseDeadline(body['deadline']);
  return userId && deadline && { userId, deadline, commands: body['commands'] };
}

/** Rebuilds the envelope from validated fields, which drops any unknown ones. */
function parseEnvelope(body: unknown, { userId, deadline }: CommandMessageBody, decider: Decider): CommandEnvelope | undefined {
  if (!isRecord(body)) return undefined;
  const commandId = parseString(body['commandId'], parseCommandId);
  const command = parseCommand(body['command'], decider);
  const { clientChose } = body;
  if (!commandId || !command || typeof clientChose !== 'boolean') return undefined;
  return { userId, commandId, clientChose, deadline, command };
}

function parseCommand(body: unknown, { definitions }: Decider): Command | undefined {
  return isRecord(body) ? definitions.get(body['type'] as string)?.parse(body) : undefined;
}

function parseDeadline(body: unknown): Deadline | undefined {
  if (!isRecord(body)) return undefined;
  const { monotonicMs, wallMs } = body;
  return Number.isFinite(monotonicMs) && Number.isFinite(wallMs)
    ? { monotonicMs: monotonicMs as number, wallMs: wallMs as number }
    : undefined;
}

function parseReply(body: unknown, { rejections }: Decider): CommandReply | undefined {
  if (!isRecord(body)) return undefined;
  switch (body['outcome']) {
    case 'accepted':
      return isRecord(body['position']) && typeof body['repeated'] === 'boolean' ? (body as unknown as CommandReply) : undefined;
    case 'rejected':
      return rejections.includes(body['rejection'] as Rejection) ? (body as unknown as CommandReply) : undefined;
    case 'overloaded':
      return Number.isFinite(body['retryAfterMs']) ? (body as unknown as CommandReply) : undefined;
    case 'unavailable':
    case 'unknown':
      return body as unknown as CommandReply;
    default:
      return undefined;
  }
}

/** Parses every value. Returns undefined if the array is empty or any value is invalid. */
function parseAll<T>(values: readonly unknown[], read: (value: unknown) => T | undefined): NonEmpty<T> | undefined {
  const all: T[] = [];
  for (const value of values) {
    const one = read(value);
    if (one === undefined) return undefined;
    all.push(one);
  }
  return all.length === 0 ? undefined : (all as unknown as NonEmpty<T>);
}
