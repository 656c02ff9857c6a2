import { expect, test } from 'vitest';
import { WrongExpectedVersion } from '../../../src/events/event-log.ts';
import type { LogId, StreamName } from '../../../src/events/ids.ts';
import { JetStreamError, type JetStreamApi } from '../../../src/events/jetstream/api.ts';
import { createAppend } from '../../../src/events/jetstream/append.ts';
import type { KnownCommits } from '../../../src/events/jetstream/known-commits.ts';
import { eventTypes } from '../../../src/network/events.ts';

const busy = new JetStreamError(10_164, 'wrong last sequence');
const taken = new JetStreamError(10_071, 'wrong last sequence: 7');

/** Uses a fake, because a real server cannot be made busy on demand. It returns these errors in order, and then accepts the message. */
function appendDespite(errors: Error[]) {
  const publish = async () => (errors.length > 0 ? Promise.reject(errors.shift()) : 2);
  const append = createAppend({
    api: { publish } as unknown as JetStreamApi,
    commits: { remember: () => undefined } as unknown as KnownCommits,
    clock: { sleep: async () => undefined },
    space: 'test',
    edition: 1,
    logId: '0a0a0a0a-0000-4000-8000-00000000000a' as LogId,
    replicas: () => 3,
    eventTypes,
  });
  return append('user-0a0a0a0a-0000-5000-8000-00000000000a' as StreamName, 'no-stream', { events: [{ type: 'CommandNoted' }], time: 1 });
}

test('retries an append while the subject is briefly busy', async () => {
  expect((await appendDespite([busy, busy])).position.commit).toBe(1);
});

test('reports a conflict if another append wins or the subject stays busy', async () => {
  await expect(appendDespite([busy, taken])).rejects.toThrow(WrongExpectedVersion);
  await expect(appendDespite(Array<Error>(100).fill(busy))).rejects.toThrow(WrongExpectedVersion);
});
