import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { open, readFile, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { EventLog, RecordedCommit } from '../../src/events/event-log.ts';
import { openLmdbLog } from '../../src/events/lmdb/log.ts';
import { eventTypes } from '../../src/network/events.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { bundledProgram } from '../support/bundled-program.ts';
import { allCommits, collect, deletedFilesInUse, logFiles, secret, streamOf } from '../support/editions.ts';
import { findMarkers } from '../support/find-markers.ts';
import { tempDir } from '../support/temp-dir.ts';

const writerProgram = await bundledProgram(new URL('log-editions-process.ts', import.meta.url));
const hasStrace = spawnSync('strace', ['-V']).status === 0;
const isRoot = process.getuid?.() === 0;
const ackOf = ({ commit, stream, firstVersion }: RecordedCommit) => `ack ${commit} ${stream} ${firstVersion}`;
const openReader = (directory: string) =>
  openLmdbLog({ eventTypes, directory, readOnly: true, random: systemRandom, logger: silentLogger });

/** Runs `log-editions-process.ts` and returns its output. strace attaches once the log is open. */
async function runWriter(directory: string, { strace, rewrites = 1 }: { strace?: string[]; rewrites?: number } = {}): Promise<string[]> {
  const child = spawn(process.execPath, [writerProgram, directory, String(rewrites)], {
    stdio: ['pipe', 'pipe', 'inherit'],
    // strace counts the calls of each thread separately.
    env: { ...process.env, ...(strace && { UV_THREADPOOL_SIZE: '1' }) },
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  const exits = [once(child, 'exit')];
  const lines: string[] = [];
  for await (const line of createInterface({ input: child.stdout })) {
    lines.push(line);
    if (line !== 'open') continue;
    expect(await readdir(directory)).toEqual(logFiles);
    if (strace) {
      const tracer = spawn('strace', ['-f', '-p', String(child.pid), ...strace]);
      exits.push(once(tracer, 'exit'));
      expect(String(await once(tracer.stderr, 'data'))).toContain('attached');
    }
    child.stdin.end();
  }
  await Promise.all(exits);
  expect(lines).toContain('open');
  return lines;
}

/** Creates a log with a subscriber in this process, which keeps LMDB's lock table alive while writers come and go. */
async function createFollowedLog() {
  const directory = await tempDir('log');
  await runWriter(directory);
  const reader: EventLog = await openReader(directory);
  onTestFinished(() => reader.close());
  const seen: string[] = [];
  void (async () => {
    for await (const batch of reader.subscribe('start', new AbortController().signal)) seen.push(...batch.map(ackOf));
  })();
  const acknowledged: string[] = [];

  async function run(strace?: string[]): Promise<string[]> {
    const lines = await runWriter(directory, strace && { strace });
    acknowledged.push(...lines.filter((line) => line.startsWith('ack')));
    const stored = new Set((await allCommits(reader)).map(ackOf));
    expect(acknowledged.filter((line) => !stored.has(line))).toEqual([]);
    return lines;
  }

  return {
    directory,
    /** Injects a fault into the nth call. The pattern includes variants such as `renameat`. */
    inject: (call: string, fault: string, nth: number) => run([`--trace=/^${call}`, `--inject=/^${call}:${fault}:when=${nth}`]),
    async expectNextRunCompletes() {
      expect(await run()).toContain('rewritten');
      const commits = await allCommits(reader);
      await expect.poll(() => seen, { timeout: 10_000 }).toEqual(commits.map(ackOf));
      expect(await collect(reader.read(streamOf(0)))).toEqual(commits.filter(({ stream }) => stream === streamOf(0)));
      expect(await findMarkers([directory], [secret])).toEqual({});
    },
  };
}

const calls = ['mkdir', 'ftruncate', 'fdatasync', 'fsync', 'rename', 'unlink', 'rmdir'];

describe.skipIf(!hasStrace || !isRoot)('a switch of the embedded log (strace)', () => {
  test.each(calls)('survives kill -9 at each %s', { tags: 'costly' }, async (call) => {
    const log = await createFollowedLog();
    // Appends call fdatasync too, so there are too many to try each.
    const next = (nth: number) => (call === 'fdatasync' ? nth + Math.ceil(nth / 4) : nth + 1);
    let nth = 1;
    while (!(await log.inject(call, 'signal=KILL', nth)).includes('rewritten')) nth = next(nth);
    expect(nth).toBeGreaterThan(1);
    await log.expectNextRunCompletes();
  });

  test.each([
    ['mkdir', ['writable']],
    ['rename', ['writable', 'writable', 'stopped']],
    ['fsync', ['writable', 'writable', 'writable', 'stopped']],
  ])('survives a full disk at each %s, and stops the log only after the commit point', async (call, outcomes) => {
    const log = await createFollowedLog();
    for (const [index, outcome] of outcomes.entries()) {
      const lines = await log.inject(call, 'error=ENOSPC', index + 1);
      expect(lines.find((line) => line.startsWith('failed'))).toMatch(/LogUnavailable.*no space left/);
      expect(lines).toContain(outcome);
      if (outcome === 'writable') expect(await readdir(log.directory)).toEqual(logFiles);
    }
    await log.expectNextRunCompletes();
  });

  test('does not trust a lock table that a reader created during an interrupted switch', async () => {
    const log = await createFollowedLog();
    await log.inject('rename', 'signal=KILL', 3);
    const stray = await open(join(log.directory, 'log.mdb-lock'), 'wx');
    onTestFinished(() => stray.close());
    await runWriter(log.directory, { rewrites: 0 });
    expect((await stray.stat()).nlink).toBe(0);
    await log.expectNextRunCompletes();
  });

  test('syncs both editions before it clears the journal, and the rename before it appends again', async () => {
    const [directory, trace] = [await tempDir('log'), join(await tempDir('trace'), 'trace')];
    await runWriter(directory, { strace: ['-y', '-z', '-o', trace, '--trace=/^(p?write|f(data)?sync|rename)'] });
    const names: [string, RegExp][] = [
      // LMDB commits by writing a meta page through a synchronous file descriptor.
      ['commit', /pwrite64\(.*log\.mdb>, .*, (40|4136)\)/],
      ['write', /write.*log\.mdb>/],
      ['sync', /fdatasync.*log\.mdb>/],
      ['clear', /write.*journal>.*2097152/],
      ['append', /write.*journal>/],
      ['sync-journal', /sync.*journal>/],
      ['rename', /rename/],
      ['sync-directory', /fsync/],
    ];
    const steps = (await readFile(trace, 'utf8')).split('\n').flatMap((line) => {
      const name = names.find(([, pattern]) => pattern.test(line))?.[0];
      return name === undefined ? [] : [/draft-.*>/.test(line) ? `${name}-draft` : name];
    });
    const at = steps.indexOf('clear');
    const paused = steps.slice(steps.lastIndexOf('append', at), at).join(' ');
    expect(paused).toMatch(/write-draft sync-draft commit-draft(?!.*draft)/);
    expect(paused).toMatch(/write sync commit( \w+-draft)*$/);
    expect(steps.slice(at, at + 6)).toEqual(['clear', 'sync-journal', 'rename', 'rename', 'rename', 'sync-directory']);
  });
});

test.skipIf(!hasStrace || !isRoot).each([
  ['a reader', true],
  ['a writer', false],
])('%s opens the log while its last user is closing it (strace)', async (_, readOnly) => {
  const [directory, trace] = [await tempDir('log'), join(await tempDir('trace'), 'trace')];
  // The delay keeps the closing process in the moment when it has the lock table to itself.
  const closing = runWriter(directory, { rewrites: 0, strace: ['-o', trace, '--trace=fcntl', '--inject=fcntl:delay_exit=500ms'] });
  await expect.poll(() => readFile(trace, 'utf8'), { timeout: 20_000, interval: 10 }).toMatch(/F_WRLCK.*l_start=0,/);
  const log = await openLmdbLog({ eventTypes, directory, readOnly, random: systemRandom, logger: silentLogger });
  onTestFinished(() => log.close());
  const acknowledged = (await closing).filter((line) => line.startsWith('ack'));
  expect((await allCommits(log)).map(ackOf)).toEqual(expect.arrayContaining(acknowledged));
  // The lock table works for other processes too.
  if (readOnly) expect(await runWriter(directory)).toContain('rewritten');
});

test('readers that start during switches never see the log shrink', async () => {
  const directory = await tempDir('log');
  await runWriter(directory);
  let [isWriting, last] = [true, 0];
  const writer = runWriter(directory, { rewrites: 40 }).finally(() => (isWriting = false));
  while (isWriting) {
    const reader = await openReader(directory);
    const { commit } = (await reader.tail())!.position;
    expect(commit).toBeGreaterThanOrEqual(last);
    last = commit;
    await reader.close();
    await nextTurn();
  }
  expect(await writer).toEqual(expect.arrayContaining(['rewritten', 'writable']));
});

test.runIf(process.platform === 'linux')('a stalled reader releases the former edition, and continues in the new one', async () => {
  const directory = await tempDir('log');
  await runWriter(directory, { rewrites: 0 });
  const reader = await openReader(directory);
  onTestFinished(() => reader.close());
  const batches = reader.subscribe('start', new AbortController().signal)[Symbol.asyncIterator]();
  const first = (await batches.next()).value as RecordedCommit[];
  await runWriter(directory);
  await expect.poll(() => deletedFilesInUse(directory), { timeout: 10_000 }).toEqual([]);
  expect((await batches.next()).value[0]).toMatchObject({ commit: first.length + 1, events: [{ text: 'redacted' }] });
});
