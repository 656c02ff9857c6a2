import type { CommandId, UserId } from '../events/ids.ts';
import type { Position } from '../events/position.ts';
import type { Command, CommandFormats, Decider, ReplyFields, Rejection } from './decider.ts';
import type { NonEmpty } from '../events/event-log.ts';
import { parseCommandId, parseUserId } from '../events/ids.ts';
import { limits } from '../config/limits.ts';
import type { Message } from '../transport/transport.ts';
import { entryOf, parsed } from './decider.ts';
import { isRecord } from '../platform/json.ts';
import type { Deadline } from './deadline.ts';

/** A command on its way to the actor of `userId`. */
export interface CommandEnvelope {
  readonly userId: UserId;
  readonly commandId: CommandId;
  /** A client that chose the id may repeat it: then even a command that changes nothing is noted in the log. */
  readonly clientChose: boolean;
  /** Past it nobody waits for the answer any more, and the actor must not begin. */
  readonly deadline: Deadline;
  readonly command: Command;
}

export type Answer =
  /**
   * `repeated`: nothing was appended for it, since it had been carried out before or what it wants is so already. `position`: of its outcome; for
   * what changed nothing, the end of the user's stream.
   */
  | ({ readonly outcome: 'accepted'; readonly position: Position; readonly repeated: boolean } & ReplyFields)
  | { readonly outcome: 'rejected'; readonly rejection: Rejection }
  /** Certainly not carried out; try again after `retryAfterMs`. */
  | { readonly outcome: 'overloaded'; readonly retryAfterMs: number }
  /**
   * Certainly not carried out: `log-unavailable` (a full disk), `stopping` (the node leaves), `upgrade-in-progress` (it would be sent or
   * recorded in a way that some node of the cluster cannot read yet).
   */
  | { readonly outcome: 'unavailable'; readonly reason: 'log-unavailable' | 'stopping' | 'deadline-passed' | 'upgrade-in-progress' }
  /** May or may not have been carried out: repeat with the same command id. */
  | { readonly outcome: 'unknown' };

// HOW COMMANDS AND ANSWERS TRAVEL. What comes from another node is checked here, and trusted inside.
//
// A message holds commands of one user that have one deadline, and has a format, a number. Higher numbers add nothing but commands that readers of
// lower ones do not know: each command names its format (`decider.ts`), and a message has the highest of what it holds. Answers travel in the format
// of their commands.

/** Every node reads it: that of the first released version. */
export const oldestFormat = 3;

export function newestFormat(formats: CommandFormats): number {
  return Math.max(...Object.values(formats));
}

/** The lowest format whose readers know all of these. */
export function formatOf(commands: readonly Pick<CommandEnvelope, 'command'>[], decider: Decider): number {
  let format = oldestFormat;
  for (const { command } of commands)
    format = Math.max(format, entryOf(command, decider).newerFormat?.(command) ?? decider.formats[command.type]!);
  return format;
}

/**
 * Why a node will not touch a message: an older or newer node spoke, or there is a bug; `placed-elsewhere`: by its own view the user is
 * another node's. Certainly nothing was carried out.
 */
export type Refusal = 'unknown-type' | 'newer-format' | 'malformed' | 'placed-elsewhere';
const refusalFormat = 1;

/** Commands of one user with one deadline, at most `limits.commandsTogetherMax`. */
export function commandMessage(envelopes: NonEmpty<CommandEnvelope>, decider: Decider): Message {
  const { userId, deadline } = envelopes[0];
  const commands = envelopes.map(({ commandId, clientChose, command }) => ({ commandId, clientChose, command }));
  return { type: 'Command', format: formatOf(envelopes, decider), body: { userId, deadline, commands } };
}

/** `format`: that of the commands. */
export function answerMessage(answers: readonly Answer[], format: number): Message {
  return { type: 'Answer', format, body: answers };
}

export function refusalMessage(refusal: Refusal): Message {
  return { type: 'Refusal', format: refusalFormat, body: { refusal } };
}

export function readCommandMessage(message: Message, decider: Decider): NonEmpty<CommandEnvelope> | Refusal {
  const { type, format, body } = message;
  if (type !== 'Command') return 'unknown-type';
  if (format > newestFormat(decider.formats)) return 'newer-format';
  const to = parseAddress(body);
  if (!to) return 'malformed';
  const { commands } = to;
  if (!Array.isArray(commands) || commands.length > limits.commandsTogetherMax) return 'malformed';
  return allOf(commands, (each) => parseEnvelope(each, to, decider)) ?? 'malformed';
}

/** One answer for each command, in their order. */
export function readAnswerMessage({ type, format, body }: Message, decider: Decider): readonly Answer[] | Refusal {
  if (type === 'Refusal') return format === refusalFormat ? (body as { refusal: Refusal }).refusal : 'newer-format';
  if (type !== 'Answer') return 'unknown-type';
  return (Array.isArray(body) && allOf(body, (each) => parseAnswer(each, decider))) || 'malformed';
}

interface Address extends Pick<CommandEnvelope, 'userId' | 'deadline'> {
  readonly commands: unknown;
}

function parseAddress(body: unknown): Address | undefined {
  if (!isRecord(body)) return undefined;
  const userId = parsed(body['userId'], parseUserId);
  const deadline = parseDeadline(body['deadline']);
  return userId && deadline && { userId, deadline, commands: body['commands'] };
}

/** Made again of checked parts: nothing comes along that was not asked for. */
function parseEnvelope(body: unknown, { userId, deadline }: Address, decider: Decider): CommandEnvelope | undefined {
  if (!isRecord(body)) return undefined;
  const commandId = parsed(body['commandId'], parseCommandId);
  const command = parseCommand(body['command'], decider);
  const { clientChose } = body;
  if (!commandId || !command || typeof clientChose !== 'boolean') return undefined;
  return { userId, commandId, clientChose, deadline, command };
}

function parseCommand(body: unknown, { entries }: Decider): Command | undefined {
  return isRecord(body) ? entries.get(body['type'] as string)?.parse(body) : undefined;
}

function parseDeadline(body: unknown): Deadline | undefined {
  if (!isRecord(body)) return undefined;
  const { monotonicMs, wallMs } = body;
  return Number.isFinite(monotonicMs) && Number.isFinite(wallMs)
    ? { monotonicMs: monotonicMs as number, wallMs: wallMs as number }
    : undefined;
}

function parseAnswer(body: unknown, { rejections }: Decider): Answer | undefined {
  if (!isRecord(body)) return undefined;
  switch (body['outcome']) {
    case 'accepted':
      return isRecord(body['position']) && typeof body['repeated'] === 'boolean' ? (body as unknown as Answer) : undefined;
    case 'rejected':
      return rejections.includes(body['rejection'] as Rejection) ? (body as unknown as Answer) : undefined;
    case 'overloaded':
      return Number.isFinite(body['retryAfterMs']) ? (body as unknown as Answer) : undefined;
    case 'unavailable':
    case 'unknown':
      return body as unknown as Answer;
    default:
      return undefined;
  }
}

/** All that `read` makes of them, or undefined when there are none or it makes nothing of one. */
function allOf<T>(values: readonly unknown[], read: (value: unknown) => T | undefined): NonEmpty<T> | undefined {
  const all: T[] = [];
  for (const value of values) {
    const one = read(value);
    if (one === undefined) return undefined;
    all.push(one);
  }
  return all.length === 0 ? undefined : (all as unknown as NonEmpty<T>);
}
