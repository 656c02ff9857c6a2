import type { CommandId } from '../../events/ids.ts';
import type { Position } from '../../events/position.ts';
import type { CommandResult } from '../../gateway/context.ts';
import type { UserError, UserErrorCode } from './user-errors.ts';

/**
 * The return value of a use case that changes state. A rejection that the user can act on is returned as a `Failure`. Any other error, such
 * as a missing login, an exceeded rate limit or a timeout, is thrown as an `apiError`.
 */
export type Result<Value = object> = (Success & Value) | Failure;

export interface Success {
  readonly ok: true;
  readonly commandId?: CommandId;
  /** The change is durable at this log position. Wait for it before reading the change back. Absent if the use case does not write to the log. */
  readonly position?: Position;
}

export interface Failure {
  readonly ok: false;
  readonly commandId?: CommandId;
  readonly error: UserError;
}

/** The input of a use case that is safe to retry: repeating a `commandId` returns the original result. */
export interface IdempotentInput {
  readonly commandId?: string | null;
}

/** `field` is the path to the invalid value within the use case's input. */
export function fail(code: UserErrorCode, ...field: string[]): Failure {
  return { ok: false, error: { code, field: field.length > 0 ? field : null } };
}

/** Converts an actor's reply. A rejection is attributed to the input's `field`, and `value` is added to a success. */
export function toResult(reply: CommandResult, field: string): Result;
export function toResult<Value extends object>(reply: CommandResult, field: string, value: Value): Result<Value>;
export function toResult(reply: CommandResult, field: string, value?: object): Result {
  const { commandId } = reply;
  if (reply.accepted) return { ok: true, commandId, position: reply.position, ...value };
  return toFailure(reply, field);
}

export function toFailure({ commandId, rejection }: Extract<CommandResult, { accepted: false }>, field: string): Failure {
  return { commandId, ...fail(rejection, rejection === 'command-id-reused' ? 'commandId' : field) };
}
