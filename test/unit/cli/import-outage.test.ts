import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { CommandClient } from '../../../src/actors/command-client.ts';
import type { CommandReply } from '../../../src/actors/messages.ts';
import { importNetwork } from '../../../src/import/import-network.ts';
import { importAttemptsMax } from '../../../src/import/sending/send-commands.ts';
import { systemClock } from '../../../src/platform/clock.ts';
import type { LogId } from '../../../src/events/ids.ts';
import { tempDir } from '../../support/temp-dir.ts';

const logId = '16708f7d-f48b-4346-a704-3323942f000b';
const position = { logId: logId as LogId, commit: 1, index: 0 };
const unavailable: CommandReply = { outcome: 'unavailable', reason: 'log-unavailable' };

/** Imports one follow, while the event log is unavailable for the first `failures` requests. */
async function importDuringOutage(failures: number) {
  const follows = join(await tempDir('import'), 'follows.tsv');
  await writeFile(follows, 'follower\tfollowee\n1\t2\n');
  let left = failures;
  const commands = {
    send: () => Promise.reject(new Error('an import should only use sendAll')),
    async sendAll(_userId, requests) {
      const reply: CommandReply = left-- > 0 ? unavailable : { outcome: 'accepted', position, repeated: false };
      return requests.map(() => reply);
    },
  } satisfies CommandClient;
  const clock = { ...systemClock, sleep: async () => undefined };
  return importNetwork(
    { follows, posts: undefined, passwordHash: '!', seed: 1, inFlight: 1 },
    { commands, namespace: logId, clock, signal: new AbortController().signal, report: () => undefined },
  );
}

test('an import retries while the event log is unavailable, as during a leader election', async () => {
  expect(await importDuringOutage(importAttemptsMax - 1)).toMatchObject({ users: 2, follows: 1 });
});

test('an import fails with a hint if the event log stays unavailable', async () => {
  await expect(importDuringOutage(Infinity)).rejects.toMatchObject({
    code: 'LOG_UNAVAILABLE',
    message: expect.stringContaining('check that its disk has free space and that a majority of its servers are running'),
  });
});
