import type { CommandId } from '../../events/ids.ts';
import type { Position } from '../../events/position.ts';
import type { CommandResult } from '../../gateway/context.ts';
import { userError } from './user-errors.ts';
import type { UserError } from './user-errors.ts';

/** What the payloads of all mutations have in common. Their other fields wait until the read model has reached `position`. */
export interface Payload {
  readonly commandId?: CommandId;
  readonly position?: Position;
  readonly userErrors: readonly UserError[];
}

/** `field`: the field of the input that a rejection is about, unless it is about the id of the command. */
export function payloadOf(result: CommandResult, field: string): Payload {
  const { commandId } = result;
  if (result.accepted) return { commandId, position: result.position, userErrors: [] };
  return { commandId, userErrors: [userError(result.rejection, 'input', result.rejection === 'command-id-reused' ? 'commandId' : field)] };
}

export function refused(...error: Parameters<typeof userError>): Payload {
  return { userErrors: [userError(...error)] };
}
