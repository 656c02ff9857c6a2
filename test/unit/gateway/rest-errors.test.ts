import { expect, test } from 'vitest';
import type { GraphQLError } from 'graphql';
import { fromThrown } from '../../../src/api/rest/errors.ts';
import { apiError } from '../../../src/gateway/errors.ts';

function convert(error: GraphQLError, commandId: string | null) {
  const { status, details } = fromThrown(error, () => error.toJSON(), commandId);
  return { status, ...details };
}

test('the idempotency key is included if a write may have happened', () => {
  expect(convert(apiError('TIMEOUT'), 'key')).toEqual({ status: 504, idempotency_key: 'key' });
  expect(convert(apiError('NOT_CAUGHT_UP'), 'key')).toEqual({ status: 503, idempotency_key: 'key' });
  expect(convert(apiError('NOT_CAUGHT_UP'), null)).toEqual({ status: 503 });
});

test('the retry delay and the error id are passed on', () => {
  expect(convert(apiError('RATE_LIMITED', undefined, { retryAfterMs: 500 }), 'key')).toEqual({ status: 429, retryAfterMs: 500 });
  expect(convert(apiError('INTERNAL', undefined, { errorId: 'id' }), 'key')).toEqual({ status: 500, errorId: 'id' });
});
