import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { chown, readFile, readdir, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { logFileName, openLmdbLog, type LmdbEventLog } from '../../src/events/lmdb/log.ts';
import { eventTypes } from '../../src/network/events.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { bundledProgram } from '../support/bundled-program.ts';
import { allCommits, appendPost, logFiles, rewrite } from '../support/editions.ts';
import { tempDir } from '../support/temp-dir.ts';

const readerProgram = await bundledProgram(new URL('log-reader-process.ts', import.meta.url));
const isRoot = process.getuid?.() === 0;
const canTrace = isRoot && spawnSync('strace', ['-V']).status === 0;

async function openLog(directory: string, readOnly = false): Promise<LmdbEventLog> {
  const log = await openLmdbLog({ eventTypes, directory, readOnly, random: systemRandom, logger: silentLogger });
  onTestFinished(() => log.close());
  return log;
}

/** Appends a post in an LMDB transaction of its own, because a backup flushes the journal first. */
async function appendAndFlush(log: LmdbEventLog, text: string): Promise<void> {
  await appendPost(log, 0, text);
  await log.backup(join(await tempDir('copy'), logFileName));
}

async function storedTexts(directory: string): Promise<string[]> {
  const commits = await allCommits(await openLog(directory));
  return commits.map(({ events }) => (events[0] as { text: string }).text);
}

/** Starts a reader, and returns once strace has paused it after the given call on the log's file. */
async function startPausedReader(directory: string, call: 'openat' | 'mmap') {
  const trace = join(await tempDir('trace'), 'trace');
  const pause = ['-o', trace, '-P', join(directory, logFileName), `--trace=${call}`, `--inject=${call}:delay_exit=2s:when=1`];
  const tracer = spawn('strace', [...pause, process.execPath, readerProgram, directory], { stdio: ['ignore', 'pipe', 'inherit'] });
  onTestFinished(() => void tracer.kill('SIGKILL'));
  const exited = once(tracer, 'exit').then(([code]) => code as number | null);
  const pid = Number(String(await once(tracer.stdout, 'data')));
  await expect.poll(() => readFile(trace, 'utf8'), { timeout: 20_000, interval: 10 }).toContain(call);
  return { pid, exited };
}

describe.skipIf(!canTrace)('a process of 0.5.0 that is opening the embedded log (strace)', () => {
  test('does not undo a commit of the writer', async () => {
    const directory = await tempDir('log');
    const log = await openLog(directory);
    await appendAndFlush(log, 'before');
    const reader = await startPausedReader(directory, 'mmap');
    await appendAndFlush(log, 'during');
    expect(await reader.exited).toBe(0);
    await appendAndFlush(log, 'after');
    await log.close();
    expect(await storedTexts(directory)).toEqual(['before', 'during', 'after']);
  });

  test('does not give a new edition the transaction id of the former one', async () => {
    const directory = await tempDir('log');
    const log = await openLog(directory);
    const before = Array.from({ length: 20 }, (_, index) => `post ${index}`);
    await Promise.all(before.map((text, stream) => appendPost(log, stream, text)));
    // With a transaction for each commit, the draft has the higher id.
    const draft = await log.editions!.begin();
    for (const commit of await allCommits(log)) await draft.append([commit]);
    await appendAndFlush(log, 'last');
    let reader!: Awaited<ReturnType<typeof startPausedReader>>;
    // This callback runs just before the switch.
    await draft.activate(async () => void (reader = await startPausedReader(directory, 'openat')));
    await appendAndFlush(log, 'during');
    expect(await reader.exited).toBe(0);
    await appendAndFlush(log, 'after');
    await log.close();
    expect(await storedTexts(directory)).toEqual([...before, 'last', 'during', 'after']);
  });

  test('does not block the writer after kill -9', async () => {
    const directory = await tempDir('log');
    const log = await openLog(directory);
    const reader = await startPausedReader(directory, 'mmap');
    process.kill(reader.pid, 'SIGKILL');
    await appendAndFlush(log, 'after');
    await log.close();
    expect(await storedTexts(directory)).toEqual(['after']);
  });
});

test.each<[string, (path: string) => Promise<void>]>([
  ['missing', (path) => rm(path)],
  ['filled with zeros', (path) => writeFile(path, Buffer.alloc(8192))],
  ['truncated', async (path) => writeFile(path, (await readFile(path)).subarray(0, 4200))],
])('a mutex that is %s is ignored by a reader, and replaced by the writer', async (_, damage) => {
  const directory = await tempDir('log');
  const log = await openLog(directory);
  await appendPost(log, 0, 'kept');
  await log.close();
  const path = join(directory, 'mutex.mdb');
  const { length } = await readFile(path);
  await damage(path);
  const names = await readdir(directory);
  const reader = await openLog(directory, true);
  expect(reader.commitCount).toBe(1);
  await reader.close();
  expect(await readdir(directory)).toEqual(names);
  expect(await storedTexts(directory)).toEqual(['kept']);
  expect([await readdir(directory), (await readFile(path)).length]).toEqual([logFiles, length]);
});

test.skipIf(!isRoot)('the files that root creates belong to the owner of the directory', async () => {
  const [directory, owner] = [await tempDir('log'), 65_534];
  await chown(directory, owner, owner);
  const owners = () => Promise.all(logFiles.map(async (name) => (await stat(join(directory, name))).uid));
  const log = await openLog(directory);
  await appendPost(log, 0, 'kept');
  await rewrite(log);
  await log.close();
  expect(await owners()).toEqual(logFiles.map(() => owner));
});

test('a reader uses no lock, so it can neither delay the writer nor make the file grow', async () => {
  const [directory, copy] = [await tempDir('log'), await tempDir('copy')];
  const log = await openLog(directory);
  await appendPost(log, 0, 'kept');
  await log.backup(join(copy, logFileName));
  await (await openLog(copy, true)).backup(join(directory, 'second'));
  expect(await readdir(copy)).toEqual([logFileName]);
});
