import { copyFileSync, cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, truncateSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { LogCorrupt, type RecordedCommit } from '../../src/events/event-log.ts';
import { ensureSoundIndex } from '../../src/events/lmdb/backup/copy-file.ts';
import { commitKey, decodeStored, encodeStored } from '../../src/events/lmdb/format.ts';
import { journalFileName, logFileName, openLmdbLog, type LmdbEventLog } from '../../src/events/lmdb/log.ts';
import { LogFile } from '../../src/events/lmdb/pages/log-file.ts';
import type { Snapshot } from '../../src/events/lmdb/pages/snapshot.ts';
import { salvageLog } from '../../src/events/lmdb/salvage/salvage-log.ts';
import { eventTypes } from '../../src/network/events.ts';
import { silentLogger as logger } from '../../src/platform/logger.ts';
import { seededRandom, systemRandom } from '../../src/platform/random.ts';
import { allCommits, appendPost, appendPosts, collect, postOf, streamOf } from '../support/editions.ts';
import { damageAtRandom, flipBit, overwrite, pageBytes, zeroPageAt } from '../support/file-damage.ts';
import { seedsToRun } from '../support/seeds.ts';
import { tempDir } from '../support/temp-dir.ts';

const streams = 120;
const remedy = /log\.mdb.*starling log repair --from BACKUP/;
const template = mkdtempSync(join(tmpdir(), 'starling-damage-'));
let original: RecordedCommit[];
let namespace: string;

beforeAll(async () => {
  for (let round = 0; round < 3; round += 1) {
    const log = await openLmdbLog({ eventTypes, directory: template, random: seededRandom(1), logger });
    await appendPost(log, 0, 'larger than a page '.repeat(pageBytes / 16));
    await appendPosts(log, streams, `round ${round}`);
    [original, namespace] = [await allCommits(log), log.namespace];
    await log.close();
  }
  // After a restart, the journal holds no second copy of any commit.
  await (await openLmdbLog({ eventTypes, directory: template, random: systemRandom, logger })).close();
});
afterAll(() => rmSync(template, { recursive: true }));

async function copyOfLog() {
  const directory = await tempDir('damage');
  cpSync(template, directory, { recursive: true });
  return { directory, path: join(directory, logFileName) };
}

async function open(directory: string, readOnly = false): Promise<LmdbEventLog> {
  const log = await openLmdbLog({ eventTypes, directory, readOnly, random: systemRandom, logger });
  onTestFinished(() => log.close());
  return log;
}

function inspect<T>(path: string, read: (snapshot: Snapshot) => T): T {
  const file = new LogFile(path);
  onTestFinished(() => file.close());
  return file.read(read);
}

/** Returns the offset of a value, which directly follows its key. */
const offsetOf = (path: string, table: 'commits' | 'heads' | 'about', key: Buffer | string) =>
  inspect(path, (snapshot) => {
    const { page, index } = snapshot.seek(snapshot.tables[table], Buffer.from(key))!;
    return page.number * snapshot.meta.pageBytes + page.valueAt(index);
  });
const newestMetaOf = (path: string) => inspect(path, ({ meta }) => (meta.transaction % 2) * meta.pageBytes);
const commitsOf = (stream: number) => original.filter((commit) => commit.stream === streamOf(stream));

async function salvage(directory: string) {
  const log = await salvageLog(directory);
  const stored = Array.from({ length: log.last }, (_, index) => log.commit(index + 1));
  await log.close();
  return { ...log, commits: stored.map((bytes, index) => bytes && decodeStored(index + 1, bytes, eventTypes)) };
}

async function backUp(log: LmdbEventLog) {
  const directory = await tempDir('backup');
  return { directory, findings: await log.backup(join(directory, logFileName)) };
}

function reported(error: unknown): undefined {
  if (!(error instanceof LogCorrupt)) throw error;
  expect(error.message).toMatch(remedy);
  return undefined;
}

describe.each(['closed', 'open'])('random damage to a log that is %s', (state) => {
  test.each(seedsToRun(40))('causes no crash and no wrong result (seed %i)', async (seed) => {
    const { directory, path } = await copyOfLog();
    const running = state === 'open' ? await open(directory) : undefined;
    const damage = damageAtRandom(path, seededRandom(seed));
    const { commits, isEndCertain } = await salvage(directory);
    expect(commits, damage).toEqual(commits.map((commit, index) => commit && original[index]));
    if (isEndCertain) expect(commits, damage).toHaveLength(original.length);

    const log = running ?? (await open(directory).catch(reported));
    if (log === undefined) return;
    expect([log.commitCount, log.namespace], damage).toEqual([original.length, namespace]);
    const use = async (stream: number) => {
      expect(await collect(log.read(streamOf(stream))), damage).toEqual(commitsOf(stream));
      expect((await appendPost(log, stream, 'later')).version, damage).toBe(commitsOf(stream).length);
    };
    await Promise.all(Array.from({ length: streams + 5 }, (_, stream) => use(stream).catch(reported)));
    const backup = await backUp(log).catch(reported);
    if (backup && !backup.findings.log) expect(await allCommits(await open(backup.directory, true)), damage).toHaveLength(log.commitCount);
  });
});

describe('opening', () => {
  test.each<[string, (path: string) => void]>([
    ['lacks its last pages', (path) => truncateSync(path, statSync(path).size - 5 * pageBytes)],
    ['has lost its newest meta page', (path) => zeroPageAt(path, newestMetaOf(path))],
    [
      'has a newest meta page that looks older',
      (path) => overwrite(path, newestMetaOf(path) + 152, Buffer.of(inspect(path, ({ meta }) => meta.transaction - 2))),
    ],
    ['has a flipped bit in its namespace', (path) => flipBit(path, readFileSync(path).indexOf(namespace, offsetOf(path, 'about', 'log')))],
    [
      'has a flipped bit in the checkpoint of its index',
      (path) => flipBit(path, offsetOf(path, 'about', 'index') + '{"indexed":'.length, 2),
    ],
    ['is empty', (path) => truncateSync(path)],
    ['is missing', (path) => rmSync(path)],
  ])('reports a file that %s, and changes nothing', async (_, damage) => {
    const { directory, path } = await copyOfLog();
    damage(path);
    const sizes = () => readdirSync(directory).map((name) => [name, statSync(join(directory, name)).size]);
    const before = sizes();
    for (const readOnly of [true, false]) await expect(open(directory, readOnly)).rejects.toThrow(remedy);
    expect(sizes()).toEqual(before);
  });

  test('reports a damaged frame of the journal that an intact one follows', async () => {
    const [live, crashed] = [await copyOfLog(), await copyOfLog()];
    const log = await open(live.directory);
    for (const text of ['first', 'second', 'third']) await appendPost(log, 0, text);
    const journal = join(crashed.directory, journalFileName);
    copyFileSync(join(live.directory, journalFileName), journal);
    flipBit(journal, readFileSync(journal).indexOf('second'));
    await expect(open(crashed.directory)).rejects.toMatchObject({ commit: original.length + 2, message: expect.stringMatching(remedy) });
    expect((await salvage(crashed.directory)).commits.slice(original.length).map(Boolean)).toEqual([true, false, true]);
  });
});

test('appends are refused rather than overwrite a page that damage has marked as free', async () => {
  const { directory, path } = await copyOfLog();
  const log = await open(directory);
  const leaf = Math.floor(offsetOf(path, 'commits', commitKey(50)) / pageBytes);
  const list = inspect(path, (snapshot) => snapshot.page(snapshot.meta.free, snapshot.meta.free.root, 1));
  const lastEntry = list.valueAt(list.count - 1) + list.valueBytes(list.count - 1) - 8;
  overwrite(path, list.number * pageBytes + lastEntry, Buffer.of(leaf));
  await appendPost(log, 0, 'kept in the journal');
  expect((await backUp(log)).findings.log).toContain('both in use and free');
  await expect(appendPost(log, 0, 'refused')).rejects.toThrow(remedy);
  expect(await log.readOnlyReason!()).toMatch(remedy);
  await log.close();
  await expect(open(directory)).rejects.toThrow(remedy);
  expect((await salvage(directory)).commits.filter(Boolean)).toHaveLength(original.length + 1);
});

describe('a damaged index', () => {
  test.each([
    ['key', -1, 1],
    ['commit', 5, 0],
    ['version', 11, 0],
  ])("cannot fork a stream or survive a backup, if it is in an entry's %s", async (_, offset, bit) => {
    const { directory, path } = await copyOfLog();
    // The key of the last stream stays in order.
    const stream = streams - 1;
    flipBit(path, offsetOf(path, 'heads', streamOf(stream)) + offset, bit);
    const log = await open(directory);
    await expect(log.append(streamOf(stream), 'no-stream', postOf('fork'))).rejects.toMatchObject({ kind: 'index' });
    await appendPost(log, 0, 'unaffected');
    const backup = await backUp(log);
    expect(backup.findings).toEqual({ index: expect.stringMatching(remedy) });
    await log.close();
    await ensureSoundIndex({ directory, eventTypes });
    for (const each of [directory, backup.directory])
      expect(await collect((await open(each)).read(streamOf(stream)))).toEqual(commitsOf(stream));
  });

  test('does not lose a head that belongs into the damaged page', async () => {
    const { directory, path } = await copyOfLog();
    const log = await open(directory);
    const head = await appendPost(log, 5, 'later');
    zeroPageAt(path, offsetOf(path, 'heads', streamOf(5)));
    await log.close();
    expect(await (await open(directory)).head(streamOf(5))).toEqual(head);
  });
});

describe('a backup', () => {
  test('of a log with a zeroed leaf has all other commits, and the heads of the lost ones', async () => {
    const { directory, path } = await copyOfLog();
    const log = await open(directory);
    // These must fill several leaves, whatever their size.
    const heads = await appendPosts(log, streams, 'not indexed yet'.padEnd(pageBytes / 64));
    await backUp(log);
    truncateSync(join(directory, journalFileName));
    const { commit } = heads[60]!.position;
    zeroPageAt(path, offsetOf(path, 'commits', commitKey(commit)));
    const backup = await backUp(log);
    expect(backup.findings).toEqual({ log: expect.stringMatching(/^commit \d+: page \d+ is damaged/) });
    const restored = await open(backup.directory);
    expect(await restored.head(streamOf(60))).toEqual(heads[60]);
    await expect(collect(restored.read(streamOf(60)))).rejects.toMatchObject({ kind: 'log', commit });
    expect(await collect(restored.read(streamOf(streams - 1)))).toHaveLength(4);
  });

  test('is complete if only a branch is lost', async () => {
    const { directory, path } = await copyOfLog();
    const log = await open(directory);
    await appendPost(log, 0, 'acknowledged');
    const expected = await allCommits(log);
    await backUp(log);
    zeroPageAt(
      path,
      inspect(path, ({ tables, meta }) => tables.commits.root * meta.pageBytes),
    );
    const backup = await backUp(log);
    expect(backup.findings.log).toMatch(remedy);
    expect(await allCommits(await open(backup.directory))).toEqual(expected);
  });
});

describe('salvage', () => {
  test('finds every commit without meta pages and branches', async () => {
    const { directory, path } = await copyOfLog();
    for (const at of inspect(path, ({ tables, meta }) => [0, 1, tables.commits.root].map((page) => page * meta.pageBytes)))
      zeroPageAt(path, at);
    expect(await salvage(directory)).toMatchObject({ commits: original, descriptor: { namespace }, isEndCertain: false });
  });

  test('never takes a commit from a page that a failed transaction has left', async () => {
    const { directory, path } = await copyOfLog();
    const at = offsetOf(path, 'commits', commitKey(50));
    const stale = readFileSync(path)
      .subarray(at - (at % pageBytes))
      .subarray(0, pageBytes);
    encodeStored({ ...original[49]!, ...postOf('round X') }, eventTypes).copy(stale, at % pageBytes);
    overwrite(
      path,
      inspect(path, ({ meta }) => (meta.lastPage + 1) * meta.pageBytes),
      stale,
    );
    flipBit(path, at + 30);
    expect((await salvage(directory)).commits).toEqual(original.map((commit) => (commit.commit === 50 ? undefined : commit)));
  });
});
