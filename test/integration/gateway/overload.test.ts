import { afterAll, beforeAll, expect, test } from 'vitest';
import type { NetworkServices } from '../../../src/network/model/context.ts';
import { createSchema } from '../../../src/gateway/graphql/schema.ts';
import { createGateway } from '../../../src/gateway/http/server.ts';
import { limits } from '../../../src/config/limits.ts';
import { databasePoolSize } from '../../../src/projections/postgres/pg-database.ts';
import { sendImpatiently } from '../../support/impatient-clients.ts';
import { startSystem, type System } from './system.ts';
import { networkApi } from '../../support/network-api.ts';
import { networkRoutes } from '../../../src/api/routes.ts';
import { expectTiming } from '../../support/timing.ts';

let system: System;
beforeAll(async () => (system = await startSystem()));
afterAll(() => system?.stop());

/** How long each user lookup holds a PostgreSQL connection. This fixes the maximum throughput, regardless of the machine. */
const heldMs = 200;
const capacityPerSecond = (databasePoolSize * 1_000) / heldMs;
/** A request can take up to a second after it leaves the queue. The remainder allows for a busy machine. */
const patienceMs = limits.requestWaitMs + 2_000;

async function startSlowGateway() {
  const { database, services } = system;
  const readModel: NetworkServices['readModel'] = {
    ...services.readModel,
    async usersById(ids) {
      await database.query({ text: `select pg_sleep(${heldMs / 1_000})` });
      return services.readModel.usersById(ids);
    },
  };
  const gateway = await createGateway({ ...services, readModel } as NetworkServices, {
    routes: networkRoutes(services),
    schema: createSchema(networkApi),
    ready: async () => ({ ready: true, details: {} }),
    isDatabaseBusy: () => database.isBusy(),
  });
  return { gateway, url: (await gateway.listen({ host: '127.0.0.1', port: 0 })).url };
}

test('at three times the capacity of the database, the gateway sheds load and keeps responding', async () => {
  await system.register('ada');
  const { gateway, url } = await startSlowGateway();
  const body = JSON.stringify({ query: '{ user(handle: "ada") { name } }' });
  const seconds = 8;
  const { answered, refused, gaveUp } = await sendImpatiently(`${url}/graphql`, {
    body,
    perSecond: 3 * capacityPerSecond,
    forMs: seconds * 1_000,
    timeoutMs: patienceMs,
  });
  expect(answered).toBeGreaterThan(0);
  expect(refused).toBeGreaterThan(0);
  expectTiming(answered).toBeGreaterThan(0.75 * seconds * capacityPerSecond);
  expectTiming(refused).toBeGreaterThan(gaveUp);
  await gateway.close();
});
