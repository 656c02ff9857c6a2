import { createHash } from 'node:crypto';
import { hasCode } from '../../gateway/errors.ts';
import { limits } from '../../config/limits.ts';
import type { Context } from '../../network/model/context.ts';
import type { UserError, UserErrorCode } from '../../network/model/user-errors.ts';
import { messageOf } from '../../network/errors.ts';
import type { Failure, Success } from '../../network/model/result.ts';
import type { Call } from './route.ts';
import { invalid, notFound, Refusal } from './transport/refusal.ts';

const statuses: Partial<Record<UserErrorCode, number>> = {
  'account-suspended': 403,
  'answers-closed': 403,
  blocked: 403,
  'cannot-follow-self': 403,
  'post-closed': 403,
  'too-fast': 429,
};

/**
 * Awaits a use case and then the read model, because apps cannot send `atLeast`. If `isLate` is set, the change is durable but cannot be read yet,
 * so build the response from the request. @throws {Refusal} if the use case fails.
 */
export async function commit<Value extends Success>(
  context: Context,
  pending: Promise<Value | Failure>,
): Promise<Value & { isLate: boolean }> {
  const result = await validating(() => pending);
  if (!result.ok) throw refusalFor(result.error);
  const { position } = result;
  const isLate = position !== undefined && !(await context.services.caughtUp.waitFor(['network'], position, limits.caughtUpTimeoutMs));
  if (position && !isLate) context.loaders.advanceTo(position);
  return { ...result, isLate };
}

/** What a person typed wrongly is 422 here. */
export async function validating<Result>(run: () => Result | Promise<Result>): Promise<Result> {
  try {
    return await run();
  } catch (error) {
    throw hasCode(error, 'BAD_USER_INPUT') ? invalid((error as Error).message) : error;
  }
}

function refusalFor(error: UserError): Refusal {
  const [code, message] = [error.code, messageOf(error)];
  if (code === 'already-voted') return invalid('You have already voted on this poll');
  if (code === 'poll-ended') return invalid('The poll has already ended');
  if (code === 'not-the-author' || (code.endsWith('-not-found') && code !== 'media-not-found')) return notFound();
  if (code === 'post-empty') return invalid("Text can't be blank");
  // Apps count each link as 23 characters.
  if (code === 'post-too-long')
    return invalid(
      `Text character limit of ${limits.postGraphemesMax} exceeded. With links in full, the limit is ${limits.postBytesMax} bytes.`,
    );
  return statuses[code] ? new Refusal(statuses[code], message) : invalid(message);
}

/** With the parameters: Phanpy keeps its key while a text is edited after a failure. */
export function commandIdOf({ request, params }: Call): string | null {
  const key = request.headers['idempotency-key'];
  // Swift writes the members of an object in another order each time.
  const fields = params.fields.toSorted(([a], [b]) => Number(a > b) - Number(a < b));
  return key
    ? createHash('sha256')
        .update(JSON.stringify([key, fields]))
        .digest('base64url')
    : null;
}
