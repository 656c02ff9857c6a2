import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import type { Node } from '../../../../src/node/node.ts';
import { scrubDatabase } from '../../../../src/operations/erase/cleanup/scrub-database.ts';
import { readConfig } from '../../../../src/config/config.ts';
import { runNode } from '../../../../src/operations/run-node.ts';
import { silentLogger } from '../../../../src/platform/logger.ts';
import { systemClock } from '../../../../src/platform/clock.ts';
import { openDataDirectory } from '../../../../src/platform/disk/data-directory.ts';
import { withoutTimeouts, type Database } from '../../../../src/projections/postgres/database.ts';
import { emptyOrphanedFiles, findServerFolder } from '../../../../src/projections/postgres/scrub/orphaned-files.ts';
import { vacuumFull } from '../../../../src/projections/postgres/scrub/vacuum.ts';
import { findMarkers, markerFor } from '../../../support/find-markers.ts';
import { findPgBouncer, startPgBouncer } from '../../../support/pgbouncer.ts';
import { initializePackagedCluster } from '../../../support/postgres-template.ts';
import { startTestPostgres } from '../../../support/postgres.ts';
import { tempDir } from '../../../support/temp-dir.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';

const operation = { signal: new AbortController().signal, report: () => undefined };
const databaseOf = (node: Node): Database => withoutTimeouts(node.readSide!.database);
const live = markerFor('live');
const deleted = ['plain', 'compressed', 'toast', 'emptied table'].map(markerFor);

/** Leaves deleted values in a heap, an index, TOAST, the statistics and a recycled WAL segment. */
async function leaveDeletedRows(node: Node, superuser: Database = databaseOf(node)): Promise<void> {
  const [plain, compressed, toast, emptied] = deleted;
  await superuser.query({ text: 'select pg_switch_wal()' });
  await databaseOf(node).query({
    text: `insert into trackers.messages (tracker, message_id, author_id, author_name, text, created_at)
        select gen_random_uuid(), id, id, '', text, now() from generate_series(1, 3), (values
          ('${live}', ''), ('${plain}', ''), ('compressed', repeat('padding ', 500) || '${compressed}'),
          ('toast', (select string_agg(md5(n::text), '') from generate_series(1, 500) n) || '${toast}')) given (id, text);
      insert into starling.addresses (user_id, address, language) select gen_random_uuid(), '${emptied}', 'en' from generate_series(1, 3);
      analyze trackers.messages, starling.addresses`,
  });
  await databaseOf(node).query({ text: `delete from trackers.messages where message_id <> '${live}'; delete from starling.addresses` });
  await superuser.query({ text: 'select pg_switch_wal(); checkpoint' });
}

async function markersIn(folder: string): Promise<Set<string>> {
  return new Set(Object.keys(await findMarkers([folder], [live, ...deleted])));
}

async function expectScrubbed(node: Node): Promise<void> {
  await leaveDeletedRows(node);
  for (const part of ['base', 'pg_wal'])
    expect(await markersIn(node.directory.inside(`postgres/cluster/${part}`))).toEqual(new Set([live, ...deleted]));
  expect(await scrubDatabase(node, operation)).toEqual({ remains: [] });
  expect(await findMarkers([node.directory.path], deleted)).toEqual({});
  expect(await markersIn(node.directory.path)).toEqual(new Set([live]));
}

describe('the embedded server', () => {
  let system: WholeSystem;
  beforeAll(async () => void (system = await startWholeSystem()));
  afterAll(() => system.stop());

  /** Returns the node with a clock on which every pause takes a minute and runs `onPause`. */
  function hurried(onPause: () => Promise<unknown> = async () => undefined): Node {
    let ms = 0;
    const sleep = async (): Promise<void> => {
      ms += 60_000;
      await onPause();
    };
    return { ...system.node, clock: { ...systemClock, monotonicMs: () => ms, sleep } };
  }

  test('keeps no deleted value in any file', () => expectScrubbed(system.node));

  test('keeps none with the packaged version of PostgreSQL either', async () => {
    const directory = await openDataDirectory(await tempDir('packaged'));
    await directory.release();
    await mkdir(directory.inside('postgres'));
    await initializePackagedCluster(directory.inside('postgres/cluster'));
    const packaged = await startWholeSystem({ data: directory.path });
    onTestFinished(() => packaged.stop());
    await expectScrubbed(packaged.node);
  });

  test('empties a file that a crash has orphaned, but not that of an uncommitted table', async () => {
    const database = databaseOf(system.node);
    const folder = (await findServerFolder(database))!;
    const [own] = await database.query<{ oid: number }>({ text: 'select oid from pg_database where datname = current_database()' });
    const orphan = join(folder, `base/${own!.oid}/4000000000`);
    await writeFile(orphan, 'rows');
    let emptying: Promise<unknown> | undefined;
    await database.transaction({}, async (db) => {
      await db.query({ text: 'create table uncommitted as select generate_series(1, 1000)' });
      await new Promise<void>((onWait) => {
        const clock = { ...systemClock, sleep: async () => onWait() };
        emptying = emptyOrphanedFiles({ database, clock, signal: operation.signal, pauseIfDue: () => undefined }, folder);
      });
    });
    await emptying;
    expect(await readFile(orphan, 'utf8')).toBe('');
    expect(await database.query({ text: 'select from uncommitted' })).toHaveLength(1000);
  });

  test('names a session whose snapshot can still see deleted rows', () =>
    databaseOf(system.node).transaction({ isolation: 'repeatable read' }, async (db) => {
      await db.query({ text: `set local application_name = 'pg_dump'; select` });
      await expect(scrubDatabase(hurried(), operation)).rejects.toThrow(/application "pg_dump"\) can still see deleted rows/);
    }));

  test('names a session that keeps a table locked, and lets requests through in the meantime', () =>
    databaseOf(system.node).transaction({}, async (db) => {
      await db.query({ text: `set local application_name = 'psql'; select from starling.sessions` });
      const database = databaseOf(system.node);
      const { clock } = hurried(() => database.query({ text: 'lock table starling.sessions in row exclusive mode nowait' }));
      await expect(
        vacuumFull({ database, clock, signal: operation.signal, pauseIfDue: () => undefined }, 'starling.sessions'),
      ).rejects.toThrow(/application "psql"\) keeps starling.sessions locked/);
    }));
});

test('an ordinary owner of an external database cleans only its own tables, and reports the rest', async () => {
  const postgres = await startTestPostgres({ own: true });
  onTestFinished(() => postgres.stop());
  const superuser = withoutTimeouts(postgres.database);
  await superuser.query({ text: 'create role site login; alter database postgres owner to site' });
  const { host } = postgres.connection;
  const binary = await findPgBouncer();
  const pooler = binary === undefined ? undefined : await startPgBouncer(binary, { host, user: 'site' }, 'session');
  onTestFinished(() => pooler?.stop());
  const url = pooler ? `postgresql://site@127.0.0.1:${pooler.port}/postgres` : `postgresql:///postgres?user=site&host=${host}`;
  const config = readConfig({ data: await tempDir('external'), port: '0' }, { DATABASE_URL: url }, false);
  const { node, stop } = await runNode(config, config.roles, silentLogger);
  onTestFinished(stop);

  await leaveDeletedRows(node, superuser);
  expect((await scrubDatabase(node, operation)).remains).toEqual([expect.stringContaining('WAL')]);
  await superuser.query({ text: 'checkpoint' });
  expect(await markersIn(join((await findServerFolder(superuser))!, 'base'))).toEqual(new Set([live]));

  await databaseOf(node).query({ text: 'create table orders ()' });
  const readFileNumbers = () =>
    superuser.query({ text: `select array[pg_relation_filenode('orders'), pg_relation_filenode('pg_statistic')]` });
  const before = await readFileNumbers();
  expect((await scrubDatabase(node, operation)).remains).toEqual([expect.stringContaining('pg_statistic'), expect.stringContaining('WAL')]);
  expect(await readFileNumbers()).toEqual(before);
});
