import { newCommandId } from '../../../client/src/request.ts';
import { ApiError, execute } from '../../base/api.ts';
import { commandOf, type Command } from '../../base/submission.ts';
import { t } from '../../base/texts.ts';
import { logInWithPass } from './suspension-pass.ts';
import type { Operation, NoVariables } from '../../base/operation.ts';
import type { ServerMessage } from '../../../src/i18n/server-message.ts';

const retryDelaysMs = [400, 1_500];

/**
 * With a new id, a correction of these would create a duplicate. A correction of any other mutation needs a new id to replace the earlier
 * value.
 */
const creates = /\bresult:(create\w+|publish\w+|makeNote|report|decideChannel)\(/;

/**
 * These treat a known id with other input as a new request, so the server cannot tell whether the earlier one arrived. Repeating that one
 * could create a link that admits more people than the user now wants.
 */
const acceptsReusedId = /\bresult:create(Invitation|ChannelLink)\(/;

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
 * if the user submits a failed `Form` again. If it creates something, that holds even with other input.
 * @throws {ApiError} also with the code of a `userError`.
 */
export async function mutate<T, Input extends CommandInput>(document: Mutation<T, Input>, input: NoInfer<Input>): Promise<T> {
  const command = commandOf(document, input, newCommandId());
  if (command.isChanged && acceptsReusedId.test(document)) throw reportEarlierAttempt(command, t('form.maybeSavedEarlier'));
  const keepId = () => creates.test(document) && command.keepId();
  const variables = { input: { commandId: command.id, ...input } };
  for (let attempt = 0; ; attempt++) {
    try {
      const result = await mutateOnce(document, variables);
      keepId();
      return result;
    } catch (error) {
      if (!(error instanceof ApiError)) throw error;
      if (error.code === 'command-id-reused') throw reportEarlierAttempt(command, t('form.savedEarlier'));
      if (error.isTransient || error.code === 'INTERNAL') keepId();
      const delayMs = retryDelaysMs[attempt];
      if (!error.isTransient || delayMs === undefined) throw error;
      await new Promise((resolve) => setTimeout(resolve, error.retryAfterMs ?? delayMs));
    }
  }
}

function reportEarlierAttempt(command: Command, message: string): ApiError {
  command.releaseId();
  return new ApiError(message, 'command-id-reused');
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
