import type { CommandResult } from '../../gateway/context.ts';
import { userError } from './user-errors.ts';
import type { Payload } from './graphql/payload.ts';

/** `field`: the field of the input that a rejection is about, unless it is about the id of the command. */
export function payloadOf(result: CommandResult, field: string): Payload {
  const { commandId } = result;
  if (result.accepted) return { commandId, position: result.position, userErrors: [] };
  return { commandId, userErrors: [userError(result.rejection, 'input', result.rejection === 'command-id-reused' ? 'commandId' : field)] };
}

export function refused(...error: Parameters<typeof userError>): Payload {
  return { userErrors: [userError(...error)] };
}
