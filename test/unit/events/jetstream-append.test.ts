import { expect, test } from 'vitest';
import { WrongExpectedVersion } from '../../../src/events/event-log.ts';
import type { LogId, StreamName } from '../../../src/events/ids.ts';
import { JetStreamError } from '../../../src/events/jetstream/api.ts';
import type { JetStreamApi } from '../../../src/events/jetstream/api.ts';
import { createAppend } from '../../../src/events/jetstream/append.ts';
import type { KnownCommits } from '../../../src/events/jetstream/known-commits.ts';
import { eventTypes } from '../../../src/network/events.ts';

const busy = new JetStreamError(10_164, 'wrong last sequence');
const taken = new JetStreamError(10_071, 'wrong last sequence: 7');

/** A double, since no real server is busy on demand. It gives these refusals in turn, and then takes the message. */
function appendDespite(refusals: Error[]) {
  const publish = async () => (refusals.length > 0 ? Promise.reject(refusals.shift()) : 2);
  const append = createAppend({
    api: { publish } as unknown as JetStreamApi,
    commits: { remember: () => undefined } as unknown as KnownCommits,
    clock: { sleep: async () => undefined },
    space: 'test',
    logId: '0a0a0a0a-0000-4000-8000-00000000000a' as LogId,
    replicas: () => 3,
    eventTypes,
  });
  return append('user-0a0a0a0a-0000-5000-8000-00000000000a' as StreamName, 'no-stream', { events: [{ type: 'CommandNoted' }], time: 1 });
}

test('a subject that is busy for a moment is no rival', async () => {
  expect((await appendDespite([busy, busy])).position.commit).toBe(1);
});

test('an append loses to a rival that kept the subject busy, or keeps it so', async () => {
  await expect(appendDespite([busy, taken])).rejects.toThrow(WrongExpectedVersion);
  await expect(appendDespite(Array<Error>(100).fill(busy))).rejects.toThrow(WrongExpectedVersion);
});
