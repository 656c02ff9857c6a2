import { execFileSync } from 'node:child_process';
import { statSync } from 'node:fs';
import { readdir, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { limits } from '../../src/config/limits.ts';
import { LogCorrupt, LogUnavailable } from '../../src/events/event-log.ts';
import { appendsPerGroupMax } from '../../src/events/lmdb/append-queue.ts';
import { spaceCheckMs } from '../../src/events/lmdb/editions/draft.ts';
import { logFileName, openLmdbLog, type LmdbEventLog, type LmdbLogOptions } from '../../src/events/lmdb/log.ts';
import { bufferedHeadsMax } from '../../src/events/lmdb/stream-heads.ts';
import { eventTypes } from '../../src/network/events.ts';
import { freeBytes } from '../../src/platform/disk/disk-space.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { createSimulatedClock } from '../simulation/simulated-clock.ts';
import {
  allCommits,
  appendPost,
  appendPosts,
  deletedFilesInUse,
  logFiles,
  redact,
  redactedDraft,
  rewrite,
  secret,
  streamOf,
} from '../support/editions.ts';
import { findMarkers } from '../support/find-markers.ts';
import { tempDir } from '../support/temp-dir.ts';

async function openAt(directory: string, options: Partial<LmdbLogOptions> = {}): Promise<LmdbEventLog> {
  const log = await openLmdbLog({ eventTypes, directory, random: systemRandom, logger: silentLogger, ...options });
  onTestFinished(() => log.close());
  return log;
}

test.runIf(process.platform === 'linux')('leaves the old text in no file or new backup, and keeps no deleted file open', async () => {
  const [directory, before, after] = [await tempDir('log'), await tempDir('backup'), await tempDir('backup')];
  const log = await openAt(directory);
  for (const repeats of [1_000, 100, 1]) for (const text of [secret, 'kept']) await appendPosts(log, 300, text.repeat(repeats));
  expect((await findMarkers([directory], [secret]))[secret]).toHaveLength(2);
  const draft = await redactedDraft(log);
  await Promise.all([log.backup(join(before, logFileName)), draft.activate()]);
  await log.backup(join(after, logFileName));
  expect(await findMarkers([directory, after], [secret])).toEqual({});
  expect(await deletedFilesInUse(directory)).toEqual([]);
  for (const name of logFiles) expect((await stat(join(directory, name))).mode & 0o777).toBe(0o600);
  for (const backup of [before, after]) expect((await openAt(backup)).commitCount).toBe(log.commitCount);
});

test('a draft can be read by its directory until it is discarded', async () => {
  const log = await openAt(await tempDir('log'));
  await appendPosts(log, 3, secret);
  const draft = await redactedDraft(log);
  const reader = await openAt(draft.directory!, { readOnly: true });
  expect(reader.editions).toBeUndefined();
  expect(await allCommits(reader)).toEqual((await allCommits(log)).map(redact));
  await draft.discard();
  await expect(reader.tail()).rejects.toThrow('was deleted');
});

test('a draft that would change the versions of a stream cannot be activated', async () => {
  const log = await openAt(await tempDir('log'));
  const commit = (await log.commitAt((await appendPost(log, 0, secret)).position))!;
  const draft = await log.editions!.begin();
  await expect(draft.append([{ ...commit, events: [...commit.events, ...commit.events] }])).rejects.toThrow(LogCorrupt);
  await expect(draft.activate()).rejects.toThrow(LogUnavailable);
});

test('appends wait while the switch is being confirmed', async () => {
  const log = await openAt(await tempDir('log'));
  const draft = await log.editions!.begin();
  let editionAtAppend: Promise<number> | undefined;
  const draftInode = (await stat(join(draft.directory!, logFileName))).ino;
  await draft.activate(async () => {
    editionAtAppend = appendPost(log, 0, 'kept').then(() => statSync(join(draft.directory!, '..', logFileName)).ino);
  });
  expect(await editionAtAppend).toBe(draftInode);
});

test('an index flush that began before the switch does not overwrite newer heads', async () => {
  const log = await openAt(await tempDir('log'));
  for (let first = 0; first < bufferedHeadsMax; first += 1_024)
    await Promise.all(Array.from({ length: 1_024 }, (_, n) => appendPost(log, first + n, 'kept')));
  const head = await appendPost(log, 100, 'kept');
  await rewrite(log);
  await appendPosts(log, 99, 'kept');
  expect(log.indexedHead(streamOf(100), head.position.commit)).toEqual(head);
});

test('completes the switch while writers saturate the log', async () => {
  const log = await openAt(await tempDir('log'));
  const draft = await log.editions!.begin();
  let [isWriting, appended] = [true, 0];
  const writers = Array.from({ length: 2 * appendsPerGroupMax }, async (_, stream) => {
    for (; isWriting; appended += 1) await appendPost(log, stream, 'kept');
  });
  await expect.poll(() => appended, { timeout: 30_000 }).toBeGreaterThan(5 * appendsPerGroupMax);
  await draft.activate();
  isWriting = false;
  await Promise.all(writers);
  expect(await allCommits(log)).toHaveLength(appended);
});

describe.skipIf(process.getuid?.() !== 0)('when the disk fills up', () => {
  test.each(['begin', 'append', 'idle', 'activate'] as const)('a draft gives up at the step "%s", and appends continue', async (step) => {
    const disk = await tempDir('full');
    const size = 2 * limits.draftFreeBytesMin;
    execFileSync('mount', ['-t', 'tmpfs', '-o', `size=${size}`, 'tmpfs', disk]);
    onTestFinished(() => void execFileSync('umount', ['-l', disk]));
    const [directory, ballast, clock] = [join(disk, 'log'), join(disk, 'ballast'), createSimulatedClock()];
    const log = await openAt(directory, { clock });
    const editions = log.editions!;
    await appendPosts(log, 100, secret);
    const commits = await allCommits(log);
    const draft = step === 'begin' ? undefined : await editions.begin();

    execFileSync('fallocate', ['-l', String((await freeBytes(disk)) - limits.draftFreeBytesMin + 1e6), ballast]);
    expect(await editions.obstacle()).toMatch(/not enough disk space.*MB is needed.*free some space/);
    if (step === 'idle') {
      await clock.advance(spaceCheckMs);
      await expect.poll(() => readdir(directory), { timeout: 10_000 }).toEqual(logFiles);
    }
    const attempt = step === 'append' ? draft!.append(commits) : (draft?.activate() ?? editions.begin());
    await expect(attempt).rejects.toThrow('not enough disk space');
    expect(await readdir(directory)).toEqual(logFiles);
    expect(await deletedFilesInUse(directory)).toEqual([]);
    expect(await allCommits(log)).toEqual(commits);
    await appendPosts(log, 100, 'kept');

    await rm(ballast);
    await rewrite(log);
    expect(await findMarkers([directory], [secret])).toEqual({});
  });
});
