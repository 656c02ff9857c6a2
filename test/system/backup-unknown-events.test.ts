import { join } from 'node:path';
import { expect, test } from 'vitest';
import { engineEvents, type DomainEvent } from '../../src/events/event-types.ts';
import type { StreamName } from '../../src/events/ids.ts';
import { openLmdbLog } from '../../src/events/lmdb/log.ts';
import { eventTypes } from '../../src/network/events.ts';
import { logFolder } from '../../src/platform/disk/data-directory.ts';
import { silentLogger as logger } from '../../src/platform/logger.ts';
import { systemRandom as random } from '../../src/platform/random.ts';
import { freshData } from '../support/fresh-data.ts';
import { runScripted, startStarling } from '../support/starling-process.ts';

test('a backup warns if this version could not rebuild the read models from it', async () => {
  const data = await freshData('unknown');
  await (await startStarling({ dataDirectory: data })).stop();
  const backUp = () => runScripted(['backup', join(data, '../backup.tar.gz'), '--force', '--data', data]);
  expect(await backUp()).toMatchObject({ exitCode: 0, messages: expect.not.stringContaining('Warning') });

  const unknown = { type: 'BadgeAwarded' } as unknown as DomainEvent;
  const modified = { ...eventTypes, BadgeAwarded: { ...engineEvents.CommandNoted, fromFields: () => unknown } };
  const log = await openLmdbLog({ eventTypes: modified, directory: join(data, logFolder), random, logger });
  const stream = 'badges' as StreamName;
  const head = await log.append(stream, 'no-stream', { time: 1, events: [unknown] });
  await log.append(stream, head, { time: 2, events: [{ type: 'CommandNoted' }] });
  await log.close();

  expect(await backUp()).toMatchObject({
    exitCode: 0,
    results: expect.stringContaining('Saved'),
    messages: expect.stringMatching(`Warning: .*commit ${head.position.commit}: event 0 has a type that this version`),
  });
});
