import { createHash } from 'node:crypto';
import { hasCode } from '../../gateway/errors.ts';
import { limits } from '../../config/limits.ts';
import type { Context } from '../../network/model/context.ts';
import type { UserError, UserErrorCode } from '../../network/model/user-errors.ts';
import { messageOf, describeUserError } from '../../network/errors.ts';
import type { Failure, Success } from '../../network/model/result.ts';
import type { Call } from './route.ts';
import { invalid, notFound, MastodonError } from './transport/errors.ts';

const statuses: Partial<Record<UserErrorCode, number>> = {
  'account-suspended': 403,
  'answers-closed': 403,
  'thread-locked': 403,
  blocked: 403,
  'cannot-follow-self': 403,
  'post-closed': 403,
  'repost-not-allowed': 403,
  'like-not-allowed': 403,
  'too-fast': 429,
};

/**
 * Awaits a use case, and then waits for the read model to catch up, because apps cannot send `atLeast`. If `isLate` is set, that wait timed
 * out: the change is durable but not yet readable, so build the response from the request.
 * @throws {MastodonError} if the use case fails.
 */
export async function completeWrite<Value extends Success>(
  context: Context,
  pending: Promise<Value | Failure>,
): Promise<Value & { isLate: boolean }> {
  const result = await withValidationErrors(() => pending);
  if (!result.ok) throw fromUserError(result.error);
  const { position } = result;
  const isLate = position !== undefined && !(await context.services.caughtUp.waitFor(['network'], position, limits.caughtUpTimeoutMs));
  if (position && !isLate) context.loaders.advanceTo(position);
  return { ...result, isLate };
}

/** Converts BAD_USER_INPUT to Mastodon's 422 validation error. */
export async function withValidationErrors<Result>(run: () => Result | Promise<Result>): Promise<Result> {
  try {
    return await run();
  } catch (error) {
    throw hasCode(error, 'BAD_USER_INPUT') ? invalid((error as Error).message) : error;
  }
}

function fromUserError(error: UserError): MastodonError {
  const [code, message] = [error.code, messageOf(error)];
  if (code === 'already-voted') return invalid('You have already voted on this poll');
  if (code === 'poll-ended') return invalid('The poll has already ended');
  if (code === 'not-the-author' || (code.endsWith('-not-found') && code !== 'media-not-found')) return notFound();
  if (code === 'post-empty') return invalid("Text can't be blank");
  // Apps count each link as 23 characters.
  if (code === 'post-too-long') {
    const { max, bytes } = Object.fromEntries(describeUserError(error).messageParameters!.map(({ name, value }) => [name, value]));
    return invalid(`Text character limit of ${max} exceeded. With links in full, the limit is ${bytes} bytes.`);
  }
  return statuses[code] ? new MastodonError(statuses[code], message) : invalid(message);
}

/**
 * Derives a command id from `Idempotency-Key` and the parameters, because Phanpy reuses its key when the user edits the text after a
 * failure.
 */
export function deriveCommandId({ request, params }: Call): string | null {
  const key = request.headers['idempotency-key'];
  // Sorted, because Swift serializes object keys in a different order each time.
  const fields = params.fields.toSorted(([a], [b]) => Number(a > b) - Number(a < b));
  return key
    ? createHash('sha256')
        .update(JSON.stringify([key, fields]))
        .digest('base64url')
    : null;
}
