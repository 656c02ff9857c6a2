import { expect, test } from 'vitest';
import type { LogId, UserId } from '../../../src/events/ids.ts';
import type { Context } from '../../../src/network/model/context.ts';
import { Loaders } from '../../../src/network/model/loaders.ts';
import { waitForAtLeast } from '../../../src/network/model/read-your-writes.ts';
import type { ProjectionName } from '../../../src/projections/projection.ts';
import type { ReadModel } from '../../../src/network/model/ports/read-model.ts';

test('waiting for a position clears the loaders only if it is a newer position of the network projection', async () => {
  const logId = '0c0c0c0c-0000-4000-8000-000000000003' as LogId;
  const ann = '0a0a0a0a-0000-5000-8000-000000000001' as UserId;
  let reads = 0;
  const usersById: ReadModel['usersById'] = (ids) => {
    reads++;
    return Promise.resolve(ids.map(() => null));
  };
  const loaders = new Loaders({ readModel: { usersById } as ReadModel }, null);
  const services = { logId, caughtUp: { waitFor: () => Promise.resolve(true) } } as unknown as Context['services'];
  const readsAfter = async (projections: readonly ProjectionName[], commit: number) => {
    await waitForAtLeast({ services, loaders }, projections, { logId, commit, index: 0 });
    await loaders.users.load(ann);
    return reads;
  };

  await loaders.users.load(ann);
  expect(await readsAfter(['statistics'], 5)).toBe(1);
  expect(await readsAfter(['network'], 5)).toBe(2);
  expect(await readsAfter(['network', 'statistics'], 5)).toBe(2);
  expect(await readsAfter(['network'], 4)).toBe(2);
  expect(await readsAfter(['network'], 6)).toBe(3);
});
