import { expect, onTestFinished, test } from 'vitest';
import type { DomainEvent } from '../../../../src/events/event-types.ts';
import { userIdOf, userStreamOf, type RunId, type StreamName } from '../../../../src/events/ids.ts';
import type { Handle } from '../../../../src/platform/handle.ts';
import { openLmdbLog } from '../../../../src/events/lmdb/log.ts';
import { silentLogger } from '../../../../src/platform/logger.ts';
import { eventTypes } from '../../../../src/network/events.ts';
import { predatesRateLimits } from '../../../../src/network/instance/rate-limits/upgrade.ts';
import { seededRandom } from '../../../../src/platform/random.ts';
import { tempDir } from '../../../support/temp-dir.ts';

test('a log predates rate limits if it has users and no newer events', async () => {
  const log = await openLmdbLog({ eventTypes, directory: await tempDir('rates-log'), random: seededRandom(1), logger: silentLogger });
  onTestFinished(() => log.close());
  async function predatesAfter(stream: StreamName, event: DomainEvent): Promise<boolean> {
    await log.append(stream, await log.head(stream), { time: 1, events: [event] });
    return predatesRateLimits(log, eventTypes);
  }
  const handle = 'ada' as Handle;
  const ada = userStreamOf(userIdOf(handle, log.namespace));
  expect(await predatesRateLimits(log, eventTypes)).toBe(false);
  expect(await predatesAfter('runs' as StreamName, { type: 'RunStarted', runId: 'first' as RunId, label: '' })).toBe(false);
  expect(await predatesAfter(ada, { type: 'UserRegistered', handle, name: 'Ada', passwordHash: '' })).toBe(true);
  expect(await predatesAfter(ada, { type: 'AccountLocked' })).toBe(false);
});
