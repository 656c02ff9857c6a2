import { expect, test } from 'vitest';
import type { StreamName } from '../../../src/events/ids.ts';
import { JetStreamError, toLogUnavailable } from '../../../src/events/jetstream/api.ts';
import { toAppendError } from '../../../src/events/jetstream/append-failure.ts';
import { NatsRequestFailed } from '../../../src/platform/nats/pending-requests.ts';

const stream = 'user-1' as StreamName;

test.each([
  [10_002, 'resource limits exceeded for account'],
  [10_077, 'maximum bytes exceeded'],
  [10_167, 'too many requests'],
])('error %i (%s) is a definite failure, with or without replicas', (code, description) => {
  for (const replicas of [1, 3])
    expect(toAppendError(new JetStreamError(code, description), stream, 0, replicas)).toMatchObject({ code: 'LOG_UNAVAILABLE' });
});

test.each([
  [10_023, 'insufficient resources'],
  [10_077, 'no space left on device'],
])('error %i (%s) leaves the outcome unknown, because replicas may have stored the message', (code, description) => {
  expect(toAppendError(new JetStreamError(code, description), stream, 0, 3)).toMatchObject({ code: 'APPEND_OUTCOME_UNKNOWN' });
});

test('a request without a reply points to the health check, which names a full disk', () => {
  const error = toLogUnavailable(new NatsRequestFailed('no-answer', 'no reply'));
  expect(error).toMatchObject({ message: expect.stringMatching(/healthz for a full disk.*troubleshooting\.md/) });
});
