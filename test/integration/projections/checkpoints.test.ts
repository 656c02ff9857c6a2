import { expect, it } from 'vitest';
import { live } from '../../../src/network/model/sql/live-schema.ts';
import { systemClock } from '../../../src/platform/clock.ts';
import type { EventLog } from '../../../src/events/event-log.ts';
import { silentLogger } from '../../../src/platform/logger.ts';
import { claim, ensureLive, assertSameHistory } from '../../../src/projections/runner/checkpoints.ts';
import { replay } from '../../../src/projections/replay/replay.ts';
import { eventually } from '../../support/wait-for.ts';
import { allProjections, usePostgres } from './setup.ts';
import { createWriter } from './writer.ts';
import { networkProjection, projections } from '../../../src/network/tables.ts';

const postgres = usePostgres();

it('rejects a database that is ahead of the log, because it would skip new events', async () => {
  const writer = createWriter();
  const { database, reach } = await postgres.project(writer.log);
  await writer.register(1);
  await reach(await writer.post(1, 1));
  await assertSameHistory(database, writer.log, projections);
  const restored: EventLog = {
    ...writer.log,
    tail: async () => ({ position: { logId: writer.log.id, commit: 1, index: 0 }, time: 0 }),
    commitAt: async () => undefined,
  };
  await expect(assertSameHistory(database, restored, projections)).rejects.toMatchObject({
    code: 'DATABASE_AHEAD_OF_LOG',
    message: expect.stringMatching(/are at commit 2, but the log ends at commit 1: .* "npx starling replay --force"/),
  });
  // The checkpoints of schemas that were swapped out are ignored.
  await database.query({ text: `update starling.checkpoints set place = place + 10000000, projection = projection || '_old'` });
  await assertSameHistory(database, restored, projections);
});

it('does not mistake a stale log replica for a database that is ahead', async () => {
  const writer = createWriter();
  const { database, reach } = await postgres.project(writer.log);
  const before = await writer.register(1);
  await reach(await writer.post(1, 1));
  let reachedLeader = false;
  const staleLog: EventLog = {
    ...writer.log,
    async head(stream) {
      reachedLeader = true;
      return writer.log.head(stream);
    },
    tail: async () => (reachedLeader ? writer.log.tail() : { position: before, time: 0 }),
    commitAt: async () => undefined,
  };
  await assertSameHistory(database, staleLog, projections);
  reachedLeader = false;
  const report = await replay({ projections: allProjections, log: staleLog, database, clock: systemClock, logger: silentLogger });
  expect(report.projections.map(({ outcome }) => outcome)).toEqual(['equal', 'equal', 'equal']);
});

it('rejects a database that belongs to another log', async () => {
  const { database } = await postgres.project(createWriter().log);
  const { log } = createWriter();
  const other: EventLog = { ...log, id: '00000000-0000-4000-8000-000000000001' as EventLog['id'] };
  await expect(assertSameHistory(database, other, projections)).rejects.toMatchObject({ code: 'DATABASE_OF_ANOTHER_LOG' });
  for (const projection of allProjections)
    await expect(ensureLive(database, projection, other.id)).rejects.toMatchObject({ code: 'DATABASE_OF_ANOTHER_LOG' });
});

it('does not claim a projection if the lease is lost during the claim', async () => {
  const { log } = createWriter();
  const database = await postgres.createDatabase();
  const [projection] = allProjections;
  await ensureLive(database, projection, log.id);
  await database.query({ text: `insert into starling.leases values ('${live}', 'late', clock_timestamp() + interval '1 hour', true)` });
  const epoch = async () => (await database.query<{ epoch: string }>({ text: 'select epoch from starling.checkpoints' }))[0]?.epoch;
  const before = await epoch();
  let claimed: Promise<unknown> | undefined;
  let settled = false;
  await database.transaction({}, async (session) => {
    await session.query({ text: `update starling.leases set node_id = 'next'` });
    claimed = claim(database, projection, log.id, 'late').finally(() => (settled = true));
    const waiting = `select from pg_stat_activity where wait_event_type = 'Lock' and query like '%starling.leases%for share%'`;
    await eventually(
      async () => settled || (await database.query({ text: waiting })).length > 0,
      'the claim is blocked on the lease or has finished',
    );
  });
  expect(await claimed).toBeUndefined();
  expect(await epoch()).toBe(before);
  expect(await claim(database, projection, log.id, 'next')).toMatchObject({ projection: live });
});

it('updates the functions of a read model at startup, and keeps them through a replay', async () => {
  const writer = createWriter();
  const { database, reach } = await postgres.project(writer.log);
  await reach(await writer.register(1));
  const counting = (table: string) => ({
    ...networkProjection,
    functions: [{ name: 'count_rows', parameters: 'int', body: `begin return query select $1 + count(*)::int from ${live}.${table}; end` }],
  });
  const call = () => database.query({ text: `select * from ${live}.count_rows(10) as counted (rows int)` });

  await ensureLive(database, counting('posts'), writer.log.id);
  expect(await call()).toEqual([{ rows: 10 }]);
  await ensureLive(database, counting('users'), writer.log.id);
  expect(await call()).toEqual([{ rows: 11 }]);
  await replay({ projections: [counting('users')], log: writer.log, database, clock: systemClock, logger: silentLogger });
  expect(await call()).toEqual([{ rows: 11 }]);
});
