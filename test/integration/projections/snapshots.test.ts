import { readFile, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { EventLog } from '../../../src/events/event-log.ts';
import { userStreamOf } from '../../../src/events/ids.ts';
import { packEventPosition } from '../../../src/events/position.ts';
import { networkProjection, projections } from '../../../src/network/tables.ts';
import { saveReadModels } from '../../../src/operations/backup/saved-read-models.ts';
import { systemClock as clock } from '../../../src/platform/clock.ts';
import { exists } from '../../../src/platform/disk/exists.ts';
import { silentLogger as logger } from '../../../src/platform/logger.ts';
import type { Database } from '../../../src/projections/postgres/database.ts';
import { replay } from '../../../src/projections/replay/replay.ts';
import { readHeader, writeHeader, type SnapshotHeader } from '../../../src/projections/snapshot/format.ts';
import { saveSnapshot, type SavePorts } from '../../../src/projections/snapshot/save.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { writeHistory } from './history.ts';
import { readCatalog, startRunner, untilWaitingForLock } from './initial-load-setup.ts';
import { usePostgres } from './setup.ts';
import { createWriter, startTime } from './writer.ts';

const postgres = usePostgres();
const { signal } = new AbortController();
const { schema } = networkProjection;

async function startSource(projection = networkProjection) {
  const { writer } = await writeHistory(1);
  await writer.startRun(1, startTime);
  await writer.post(0, 9_999);
  const source = await startRunner(postgres, writer.log, { projection });
  await source.finish();
  const snapshotDirectory = await tempDir('snapshot');
  const ports = { database: source.database, log: writer.log, signal };
  return {
    ...source,
    writer,
    ports,
    snapshotDirectory,
    save: (more: Partial<SavePorts> = {}) => saveSnapshot(snapshotDirectory, projection, { ...ports, ...more }),
    restore: (as = projection) => startRunner(postgres, writer.log, { projection: as, snapshotDirectory }),
    replay: () => replay({ ...ports, projections: [projection], clock, logger }),
  };
}

describe('a snapshot', () => {
  it.each(projections)('of $name needs only the 100 events that were applied while it was being saved', async (projection) => {
    const source = await startSource(projection);
    let writing: Promise<void> | undefined;
    const write = async () => {
      for (let post = 0; post < 100; post++) await source.writer.post(0, 10_000 + post, 'a\tlate\n\\. #post 💩');
      await source.finish();
    };
    await source.save({ pauseIfDue: () => (writing ??= write()) });
    const { finish, seen, database } = await source.restore();
    expect(await finish()).toEqual(await source.finish());
    expect(seen).toEqual({ applied: 100, warnings: [] });
    expect(await readCatalog(database)).toEqual(await readCatalog(source.database));
    expect(await database.query({ text: 'select from pg_stats where schemaname = $1', values: [projection.schema] })).not.toEqual([]);
    expect(await exists(source.snapshotDirectory)).toBe(false);
  });

  it('includes the pending cleanup of a deleted account', async () => {
    const { cleanUp, ...withoutCleanup } = networkProjection;
    const source = await startSource(withoutCleanup);
    await source.writer.append(userStreamOf(source.writer.userId(1)), [{ type: 'AccountDeleted' }]);
    await source.finish();
    expect(await cleanUp!.isNeeded(source.database, schema)).toBe(true);
    await source.save();
    const restored = await source.restore(networkProjection);
    expect(await restored.finish()).toEqual(await (await startRunner(postgres, source.writer.log)).finish());
    expect(restored.seen.applied).toBe(0);
  });

  it('makes the swap of a replay wait', async () => {
    const source = await startSource();
    let replaying: Promise<unknown> | undefined;
    await source.save({
      async pauseIfDue() {
        replaying ??= source.replay();
        await untilWaitingForLock(source.database);
      },
    });
    expect(await replaying).toMatchObject({ projections: [{ swapped: true }] });
  });

  it('is saved again if a replay swaps the tables just after its transaction has begun', async () => {
    const source = await startSource();
    let replaying: Promise<unknown> | undefined;
    const transaction: Database['transaction'] = (options, work) =>
      source.database.transaction(options, (db) => (replaying ??= source.replay()).then(() => work(db)));
    await source.save({ database: { ...source.database, transaction } });
    expect(await (await source.restore()).finish()).toEqual(await source.finish());
  });

  it('is left out of a backup if space is short or the connection breaks', async () => {
    const { ports, database, snapshotDirectory } = await startSource();
    const terminate = async () => {
      await database.query({
        text: `select pg_terminate_backend(pid) from pg_stat_activity where datname = current_database() and query like 'copy %'`,
      });
    };
    for (const [more, reason] of [
      [{ spareBytes: 1_000 }, /the disk has only/],
      [{ pauseIfDue: terminate }, /terminat|not available/],
      [{ pauseIfDue: () => Promise.reject(new Error('no space left on device')) }, /no space/],
    ] as const) {
      const result = await saveReadModels(snapshotDirectory, [networkProjection], {
        ...ports,
        spareBytes: Infinity,
        write: (_, writing) => writing,
        ...more,
      });
      expect(result).toEqual({ saved: [], damage: [], skipped: [{ name: 'network', reason: expect.stringMatching(reason) }] });
      expect(await exists(join(snapshotDirectory, 'read-models'))).toBe(false);
    }
  });

  it('that is ahead of the log is saved for a repair, but no node can load it', async () => {
    const { ports, snapshotDirectory } = await startSource();
    const { log } = createWriter();
    const result = await saveReadModels(snapshotDirectory, [networkProjection], {
      ...ports,
      log,
      spareBytes: Infinity,
      write: (_, writing) => writing,
    });
    expect(result).toEqual({ saved: ['network'], damage: [], skipped: [] });
    await expect(readHeader(join(snapshotDirectory, 'read-models'), 'network', log)).rejects.toThrow('not in the event log');
  });
});

describe('a snapshot is reported and ignored', () => {
  type Damage = (folder: string, log: EventLog) => Promise<void>;
  const withHeader =
    (changes: Partial<SnapshotHeader>): Damage =>
    async (folder, log) =>
      writeHeader(folder, 'network', { ...(await readHeader(folder, 'network', log)), ...changes });
  const replaceInRows =
    (text: string, replacement: string): Damage =>
    async (folder) => {
      const path = join(folder, 'network.copy');
      await writeFile(path, (await readFile(path, 'latin1')).replace(text, replacement), 'latin1');
    };
  const copyDatabase = postgres.copiesOf(async () => {
    const writer = createWriter();
    await writer.register(1);
    return writer.log;
  });

  async function expectIgnored(reason: string, damage?: Damage, sql = 'select'): Promise<void> {
    const [{ log, database }, snapshotDirectory] = [await copyDatabase(), await tempDir('snapshot')];
    await database.query({ text: sql });
    await saveSnapshot(snapshotDirectory, networkProjection, { database, log, signal });
    await damage?.(snapshotDirectory, log);
    const restored = await startRunner(postgres, log, { snapshotDirectory });
    await restored.finish();
    expect(restored.seen).toEqual({ applied: 1, warnings: [expect.stringMatching(`ignored the snapshot.*${reason}`)] });
    expect(await restored.database.query({ text: 'select projection from starling.checkpoints' })).toEqual([{ projection: schema }]);
    expect(await exists(snapshotDirectory)).toBe(false);
  }

  it.each<[string, Damage]>([
    ['different event log', withHeader({ logId: 'other' })],
    ['different history', withHeader({ lastCommit: 'other' })],
    ['different version', withHeader({ version: 1 })],
    ['different tables', withHeader({ tables: [] })],
    ['not in the event log', withHeader({ place: String(packEventPosition(2, 0)) })],
    ['cannot be read', (folder) => truncate(join(folder, 'network.json'), 50)],
    ['wrong size', (folder) => truncate(join(folder, 'network.copy'), 50)],
    ['checksum', replaceInRows('user_1', 'user_2')],
    ['(checksum|signature)', replaceInRows('PGCOPY', 'BROKEN')],
  ])('with the reason "%s"', (reason, damage) => expectIgnored(reason, damage));

  it('if a table had been altered', () =>
    expectIgnored('"posts" has a different definition', undefined, `alter table ${schema}.posts rename language to locale`));
});

it('COPY reports an error that the server raises while more data is being sent', async () => {
  const database = await postgres.createDatabase();
  async function* endless(): AsyncIterable<Buffer> {
    for (;;) yield Buffer.alloc(1024 * 1024);
  }
  const copying = database.transaction({}, (db) => db.copy!().from('copy starling.sessions from stdin (format binary)', endless()));
  await expect(copying).rejects.toThrow('signature');
  expect(await database.query({ text: 'table starling.sessions' })).toEqual([]);
});
