import { expect, it } from 'vitest';
import { live } from '../../../src/network/model/sql/live-schema.ts';
import { systemClock } from '../../../src/platform/clock.ts';
import { silentLogger, type Logger } from '../../../src/platform/logger.ts';
import { createReadiness } from '../../../src/node/readiness.ts';
import { migrateSchema } from '../../../src/projections/migrate-schema.ts';
import type { Database } from '../../../src/projections/postgres/database.ts';
import { openDatabase } from '../../../src/projections/postgres/pg-database.ts';
import { networkProjection, projections } from '../../../src/network/tables.ts';
import { ensureLive } from '../../../src/projections/runner/checkpoints.ts';
import { replay } from '../../../src/projections/replay/replay.ts';
import { allProjections, usePostgres } from '../../integration/projections/setup.ts';
import { createWriter } from '../../integration/projections/writer.ts';

const postgres = usePostgres({ own: true });

/** Runs the projections as a dedicated role, and lets the test connect as other roles. */
async function startAs(app: string) {
  const { database: admin, target } = await postgres.createDatabaseAt();
  await admin.query({ text: 'drop schema starling cascade' });
  await admin.query({ text: `create role ${app} login` });
  await admin.query({ text: `grant create on database ${target.database} to ${app}` });
  const openAs = async (user: string) => {
    const opened = await openDatabase({ ...target, user }, { logger: silentLogger });
    postgres.cleanUp(() => opened.close());
    return opened;
  };
  const own = await openAs(app);
  await migrateSchema(own);
  const writer = createWriter();
  const projected = await postgres.project(writer.log, undefined, own);
  const lastPost = async (post: number) => {
    if (post === 1) await writer.register(1);
    await projected.reach(await writer.post(1, post));
    return (await own.query({ text: `select from ${live}.posts` })).length;
  };
  const replayAs = (database: Database) =>
    replay({ projections: allProjections, log: writer.log, database, clock: systemClock, logger: silentLogger });
  return { admin, own, openAs, log: writer.log, ...projected, lastPost, replayAs };
}

it('keeps working after a replay by a superuser or a member of its role', async () => {
  const { admin, openAs, lastPost, replayAs, own, log } = await startAs('app');
  expect(await lastPost(1)).toBe(1);
  await replayAs(admin);
  expect(await lastPost(2)).toBe(2);
  // An upgrade may change a function, which only its owner can do.
  const functions = networkProjection.functions!.map((each) => ({ ...each, body: `${each.body} -- changed` }));
  await ensureLive(own, { ...networkProjection, functions }, log.id);
  await replayAs(own);
  expect(await lastPost(3)).toBe(3);

  await admin.query({ text: 'create role colleague login; grant app to colleague' });
  await replayAs(await openAs('colleague'));
  expect(await lastPost(4)).toBe(4);
  await replayAs(own);
});

it('is not ready while it cannot read a table, and reports which one', async () => {
  const { admin, own, log, readModel, caughtUp, lastPost, replayAs } = await startAs('tenant');
  await lastPost(1);
  const logged: unknown[] = [];
  const logger = { ...silentLogger, error: (details: unknown) => void logged.push(details) } as Logger;
  const readSide = { database: own, positions: readModel, caughtUp, projections, running: [] };
  const ready = createReadiness({ log, logger, clock: systemClock, transport: { connected: () => true }, readSide, lossGuard: undefined });
  expect(await ready()).toMatchObject({ ready: true });

  await admin.query({ text: `alter schema ${live} owner to starling; alter table ${live}.posts owner to starling` });
  expect(await ready()).toMatchObject({ ready: false, details: { database: 'up', noRightToRead: expect.stringMatching(`^${live}\\.`) } });
  expect(logged).toEqual([{ table: expect.stringMatching(`^${live}\\.`), owner: 'tenant', role: 'tenant' }]);
  await expect(replayAs(own)).rejects.toThrow(`the schema ${live} belongs to the role "starling", and "tenant" may not replace it`);

  await replayAs(admin);
  expect(await ready()).toMatchObject({ ready: true });
  expect(await lastPost(2)).toBe(2);
});

it('can read tables created by a role that cannot transfer their ownership', async () => {
  const { admin, own, openAs, log } = await startAs('parent');
  await admin.query({ text: 'create role heir login' });
  await admin.query({ text: 'grant usage on schema starling to heir; grant all on all tables in schema starling to heir' });
  await admin.query({
    text: `drop schema ${live} cascade; do $$ begin execute format('grant create on database %I to heir', current_database()); end $$`,
  });
  await ensureLive(await openAs('heir'), networkProjection, log.id);
  expect(await own.query({ text: `select from ${live}.posts` })).toEqual([]);
});
