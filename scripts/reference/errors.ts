import { limits } from '../../src/config/limits.ts';
import { httpStatusOf, type ErrorCode } from '../../src/gateway/errors.ts';
import { serverTexts, toServerMessage } from '../../src/i18n/server-message.ts';
import { mediaErrors } from '../../src/media/image.ts';
import { recordErrors } from '../../src/network/content/records/errors.ts';
import { userErrorMessages } from '../../src/network/errors.ts';
import { code, codeBlock, page, table } from './markdown.ts';
import { commonErrorCodes, errorCodesIn, linkTo, operations } from './schema.ts';

const requestErrors: Readonly<Record<ErrorCode, readonly [cause: string, remedy: string]>> = {
  BAD_USER_INPUT: ['The request, the document or an argument is invalid.', 'Correct the request. The message says what is wrong.'],
  CONSUMER_TOO_SLOW: [
    'The client did not read subscription events fast enough.',
    'Subscribe again, with the last cursor that you received as `after`.',
  ],
  CURSOR_INVALID: [
    'A cursor is malformed or belongs to another list, or a position belongs to another event log, for example after a restore.',
    'Start again without it.',
  ],
  CURSOR_TOO_OLD: [
    `A resumed subscription has missed more than ${limits.resumeEntriesMax.toLocaleString('en')} entries, or the ranking of a feed or of the best replies has expired.`,
    'Query the list again without the cursor. For a subscription, then subscribe from the newest cursor.',
  ],
  FORBIDDEN: [
    'The credentials do not allow the operation. For example, it requires a staff role, a server key or a token scope.',
    'Use credentials that allow it.',
  ],
  INTERNAL: ['The server hit a bug.', 'Report it with `extensions.errorId`, which identifies the error in the server log.'],
  NOT_CAUGHT_UP: [
    `The read models did not reach the required position within ${limits.caughtUpTimeoutMs / 1000} seconds.`,
    'Retry. If a mutation returned a `position`, it succeeded, so repeat only the read.',
  ],
  NOT_IDEMPOTENT: [
    'A request with `extensions.isRetry` contains a mutation that is not safe to repeat, so it was not executed.',
    'Check whether the earlier attempt took effect.',
  ],
  OVERLOADED: [
    'The server is overloaded, or a dependency is unavailable. The command was not executed.',
    'Retry after `extensions.retryAfterMs`.',
  ],
  PERSISTED_QUERY_NOT_SUPPORTED: [
    'The request contains a query hash instead of a document.',
    'Send the full document. Apollo clients do this automatically.',
  ],
  QUERY_TOO_COMPLEX: [
    'The document exceeds a [size, depth or complexity limit](limits.md#api-requests).',
    'Select fewer fields, or request smaller pages.',
  ],
  RATE_LIMITED: [
    'The account or IP address has reached a [rate limit](../building/rate-limits.md).',
    'Retry after `extensions.retryAfterMs`.',
  ],
  TIMEOUT: [
    'The mutation timed out, and may or may not have taken effect.',
    'Retry with the same `commandId`, which is also in `extensions.commandId`.',
  ],
  UNAUTHENTICATED: ['The session token is missing, expired or revoked.', 'Log in, and send the new token.'],
};

/** Actors reject commands with this code, but the gateway converts it to RATE_LIMITED, so clients never receive it. */
export const internalErrorCode = 'too-fast';

export function errorsPage(): string {
  const userErrors = Object.entries(userErrorMessages)
    .filter(([name]) => name !== internalErrorCode)
    .toSorted(([a], [b]) => a.localeCompare(b, 'en'));
  const example = { code: 'handle-taken', message: userErrorMessages['handle-taken'], field: ['input', 'handle'] };
  return page(
    'Error codes',
    'This page lists every error code of the GraphQL API and of uploads. Codes are stable, but messages can change, so match on the code. Errors that are meant for users also have a `messageId` and `messageParameters`, which you can use to [translate them](#message-ids).',
    '## Request errors',
    "Request errors have uppercase codes, and appear in the response's `errors[].extensions.code`. The HTTP status in the table applies if the request is rejected before execution. An operation that was executed returns status 200, even if it has errors.",
    table(
      ['Code', 'HTTP status', 'Cause', 'What to do'],
      Object.entries(requestErrors).map(([name, explanation]) => [code(name), String(httpStatusOf(name)), ...explanation]),
    ),
    '## User errors',
    "User errors are the expected failures of a mutation. They have lowercase codes, and appear in the payload's `userErrors`:",
    codeBlock('json', JSON.stringify({ data: { register: { userErrors: [example] } } })),
    table(
      ['Code', 'Default message', 'Returned by'],
      userErrors.map(([name, message]) => [code(name), message, returnedBy(name)]),
    ),
    '## Upload errors',
    '[`POST /media`](../building/media.md) returns one of these codes, or a request error, in `error.code`.',
    table(
      ['Code', 'HTTP status', 'Example message'],
      Object.entries(mediaErrors).map(([name, [status, reason]]) => [code(name), String(status), toServerMessage(reason).message]),
    ),
    '## Message ids',
    'One code can have several messages, so translate by `messageId`. Each name in braces is an entry of `messageParameters`. Ids and parameter names are stable. The `nodeEvent` ids belong to the operations dashboard.',
    table(
      ['Id', 'English message'],
      Object.entries(serverTexts)
        .toSorted(([a], [b]) => a.localeCompare(b, 'en'))
        .map(([id, { en }]) => [code(id), en]),
    ),
  );
}

function returnedBy(errorCode: string): string {
  if (commonErrorCodes.includes(errorCode)) return 'Most mutations';
  if (errorCode in recordErrors) return "An extension's mutations that create [records](../building/post-data.md#records)";
  return operations
    .filter(({ errors }) => errorCodesIn(errors).includes(errorCode))
    .map(({ name, field }) => `[${code(field.name)}](graphql/${linkTo(name, field)})`)
    .join(', ');
}
