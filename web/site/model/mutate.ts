import { newCommandId } from '../../../client/src/request.ts';
import { ApiError, execute } from '../../base/api.ts';
import { commandIdOf } from '../../base/submission.ts';
import { logInWithPass } from './suspension-pass.ts';
import type { Operation, NoVariables } from '../../base/operation.ts';
import type { ServerMessage } from '../../../src/i18n/server-message.ts';

const retryDelaysMs = [400, 1_500];

export { newCommandId };

export interface Payload {
  readonly pass?: string | null;
  readonly userErrors: readonly (Required<ServerMessage> & { readonly code: string })[];
}

/** The input of an idempotent mutation. */
export interface CommandInput {
  readonly commandId?: string | null;
}

/** A mutation that takes `$input`, and returns its payload under the alias `result`. */
export type Mutation<Result, Input> = Operation<{ readonly result: Result & Payload }, { readonly input: Input }>;

/**
 * Sends a mutation and retries transient failures. Every attempt has the same `commandId`, so it takes effect only once. That also holds
 * if the user submits a failed `Form` again.
 * @throws {ApiError} also with the code of a `userError`.
 */
export async function mutate<T, Input extends CommandInput>(document: Mutation<T, Input>, input: NoInfer<Input>): Promise<T> {
  const variables = { input: { commandId: commandIdOf(JSON.stringify([document, input]), newCommandId()), ...input } };
  for (const delayMs of retryDelaysMs) {
    try {
      return await mutateOnce(document, variables);
    } catch (error) {
      if (!(error instanceof ApiError && error.isTransient)) throw error;
      await new Promise((resolve) => setTimeout(resolve, error.retryAfterMs ?? delayMs));
    }
  }
  return mutateOnce(document, variables);
}

/**
 * Sends a mutation without retrying.
 * @throws {ApiError} also with the code of a `userError`.
 */
export function mutateOnce<T extends Payload>(document: Operation<{ readonly result: T }, NoVariables>): Promise<T>;
export function mutateOnce<T extends Payload, Variables>(
  document: Operation<{ readonly result: T }, Variables>,
  variables: NoInfer<Variables>,
): Promise<T>;
export async function mutateOnce(document: Operation<{ readonly result: Payload }, NoVariables>, variables = {}): Promise<Payload> {
  const { result } = await execute(document, variables);
  const [userError] = result.userErrors;
  // Every login mutation returns a suspension pass instead of a token if the account is suspended.
  if (result.pass) logInWithPass(result.pass);
  if (userError) throw new ApiError(userError, userError.code);
  return result;
}
