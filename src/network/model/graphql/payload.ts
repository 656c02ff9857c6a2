import type { CommandId } from '../../../events/ids.ts';
import type { Position } from '../../../events/position.ts';
import type { MaybePromise } from '../../../platform/maybe-promise.ts';
import type { Failure, Success } from '../result.ts';
import type { UserError } from '../user-errors.ts';

/** The fields that all mutation payloads share. Resolvers of the other fields wait until the read model has reached `position`. */
export interface Payload {
  readonly commandId?: CommandId;
  readonly position?: Position;
  readonly userErrors: readonly UserError[];
}

/** Converts the result of a use case. `path` says where the mutation's arguments hold the use case's input. */
export async function toPayload<Value extends Success>(
  pending: MaybePromise<Value | Failure>,
  path: readonly string[] = ['input'],
): Promise<Payload & Partial<Value>> {
  const result = await pending;
  if (result.ok) return { userErrors: [], ...result };
  const { error, ...rest } = result;
  const payload: Payload = { ...rest, userErrors: [{ ...error, field: error.field && [...path, ...error.field] }] };
  return payload as Payload & Partial<Value>;
}
