import { expect, it } from 'vitest';
import { networkProjection } from '../../../src/network/tables.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import type { Database } from '../../../src/projections/postgres/database.ts';
import { acquireLease, endAbandonedLeases } from '../../../src/projections/runner/lease.ts';
import { createSimulatedClock } from '../../simulation/simulated-clock.ts';
import { usePostgres } from './setup.ts';

const postgres = usePostgres();

async function start() {
  const database = await postgres.createDatabase();
  const clock = createSimulatedClock();
  const [report, renewals] = [{ eventsPerSecond: 0, stoppedBy: null as string | null }, new Array<Promise<unknown>>()];
  const counting: Database = {
    ...database,
    query<Row extends object>(statement: Parameters<Database['query']>[0]) {
      const rows = database.query<Row>(statement);
      if (statement.name === 'renew lease') renewals.push(rows);
      return rows;
    },
  };
  const { schema: projection, version } = networkProjection;
  const options = { database: counting, projection, version, clock, logger: silentLogger, isStandalone: true };
  return {
    database,
    report,
    acquire: (nodeId: string) => acquireLease({ ...options, nodeId, getReport: () => ({ ...report }), isPartitioned: () => false }),
    async renewalsIn(seconds: number): Promise<number> {
      for (let second = 0; second < seconds; second++) await clock.advance(1_000).then(() => Promise.all(renewals));
      return renewals.splice(0).length;
    },
    isHeld: async () => (await database.query({ text: "select from starling.leases where expires_at > now() + '5 min'" })).length === 1,
  };
}

it('is written only every few minutes while nothing happens, and at once when its report changes', async () => {
  const { acquire, report, renewalsIn, isHeld } = await start();
  await acquire('only');
  expect([await renewalsIn(450), await isHeld()]).toEqual([3, true]);
  report.eventsPerSecond = 5;
  expect(await renewalsIn(2)).toBe(1);
});

it('is written only every few seconds under load, and at once when the projection stops', async () => {
  const { acquire, report, renewalsIn } = await start();
  await acquire('only');
  let renewals = 0;
  for (; report.eventsPerSecond < 15; report.eventsPerSecond++) renewals += await renewalsIn(1);
  expect(renewals).toBe(3);
  report.stoppedBy = 'a bad event';
  expect(await renewalsIn(1)).toBe(1);
});

it('holds up neither the next start nor a job after its node was killed', async () => {
  const { database, acquire, renewalsIn, isHeld } = await start();
  await acquire('killed');
  await renewalsIn(2);
  await endAbandonedLeases(database, 'killed');
  expect(await isHeld()).toBe(true);
  await endAbandonedLeases(database, 'next');
  expect(await isHeld()).toBe(false);
  expect(await acquire('next')).toBeDefined();
});
