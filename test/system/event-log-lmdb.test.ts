import { execFile, spawn, spawnSync } from 'node:child_process';
import { chmod, copyFile, mkdir, open as openFile, readFile, readdir, rm, stat, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import { afterEach, describe, expect, it, onTestFinished } from 'vitest';
import { systemClock } from '../../src/platform/clock.ts';
import {
  LogCorrupt,
  LogUnavailable,
  PositionOfAnotherLog,
  type EventLog,
  type ExpectedVersion,
  type NewCommit,
  type RecordedCommit,
  type StreamHead,
} from '../../src/events/event-log.ts';
import type { PostId } from '../../src/network/model/values/post-id.ts';
import type { StreamName } from '../../src/events/ids.ts';
import { journalFileName, logFileName, openLmdbLog, renewLogId, type LmdbEventLog } from '../../src/events/lmdb/log.ts';
import { limits } from '../../src/config/limits.ts';
import { silentLogger, type Logger } from '../../src/platform/logger.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { bundledProgram } from '../support/bundled-program.ts';
import { tempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';
import { mainThreadCommitsMin } from '../../src/events/lmdb/journal/write-thread.ts';
import { bufferedHeadsMax } from '../../src/events/lmdb/stream-heads.ts';
import { eventTypes } from '../../src/network/events.ts';

const run = promisify(execFile);
const ports = { random: systemRandom, logger: silentLogger };
const stream = 'user-0a0a0a0a-0000-5000-8000-00000000000a' as StreamName;
const isRoot = process.getuid?.() === 0;
const hasStrace = spawnSync('strace', ['-V']).status === 0;
const writerProgram = await bundledProgram(new URL('../contracts/event-log-writer.ts', import.meta.url));
const writerArguments = (directory: string, ...rest: string[]) => [writerProgram, directory, ...rest];

const opened: LmdbEventLog[] = [];
async function openAt(directory: string, options: { readOnly?: boolean; logger?: Logger } = {}): Promise<LmdbEventLog> {
  const log = await openLmdbLog({ eventTypes, directory, ...ports, ...options });
  opened.push(log);
  return log;
}
afterEach(async () => {
  await Promise.all(opened.splice(0).map((log) => log.close()));
});

describe('durability of the LMDB log', () => {
  it('keeps every acknowledged append, and no partial one, after kill -9', async () => {
    const directory = await tempDir('log');
    const acknowledged = new Map<string, string>();
    for (const acksBeforeKill of [1, 500, 3_000]) {
      const writer = spawn(process.execPath, writerArguments(directory, '64'), { stdio: ['ignore', 'pipe', 'inherit'] });
      onTestFinished(() => void writer.kill('SIGKILL'));
      let acks = 0;
      for await (const line of createInterface({ input: writer.stdout })) {
        const [name, version, commit] = line.split(' ');
        if (version === undefined || commit === undefined) continue;
        acknowledged.set(`${name} ${version}`, commit);
        acks += 1;
        if (acks === acksBeforeKill) writer.kill('SIGKILL');
      }
      expect(acks).toBeGreaterThanOrEqual(acksBeforeKill);

      const log = await openAt(directory);
      const found = new Map<string, string>();
      for (let number = 0; number < 64; number += 1) {
        const name = `stream-${number}` as StreamName;
        for (const commit of await readAll(log, name)) found.set(`${name} ${commit.firstVersion}`, String(commit.commit));
      }
      for (const [append, commit] of acknowledged) expect(found.get(append), append).toBe(commit);
      expect(await collect(log, log.commitCount)).toHaveLength(found.size);
      await log.close();
    }
  });

  it.skipIf(!hasStrace).each([
    // Each append uses one journal page, so 800 overflow both journal areas.
    { streams: 1, appends: 800, thread: 'a worker thread' },
    { streams: 2 * mainThreadCommitsMin, appends: 20, thread: 'the main thread' },
  ])('syncs appends before acknowledging them: $streams concurrent, from $thread (strace)', async ({ streams, appends, thread }) => {
    const directory = await tempDir('log');
    const trace = join(directory, 'trace');
    const calls = 'trace=write,pwrite64,pwritev,writev,fdatasync,fsync,msync';
    const writer = writerArguments(join(directory, 'log'), String(streams), String(appends));
    await run('strace', ['-f', '-y', '-e', calls, '-o', trace, process.execPath, ...writer]);
    // Each group must be written to the journal, then synced, then acknowledged.
    let state: 'acknowledged' | 'written' | 'synced' = 'written';
    const syncing = new Set<string>();
    const pendingMetaWrites = new Set<string>();
    let acks = 0;
    // A journal area is reused only after LMDB has durably committed its contents, which takes one transaction per rotation.
    let turns = 0;
    let transactions = 0;
    let begun = false;
    const writers = new Set<string>();
    const ackThreads = new Set<string>();
    for (const line of (await readFile(trace, 'utf8')).split('\n')) {
      if (/write\(1[<,].*"open/.test(line)) begun = true;
      if (!begun) continue;
      const pid = line.split(' ')[0]!;
      const isJournal = line.includes(`/${journalFileName}>`);
      const metaPageWrite = /\/log\.mdb>, .*, (?:40|4136)(?:\)| <)/.exec(line);
      if (metaPageWrite !== null && line.includes(' = ')) transactions += 1;
      if (metaPageWrite !== null && line.includes('<unfinished')) pendingMetaWrites.add(pid);
      if (pendingMetaWrites.has(pid) && line.includes('pwrite64 resumed')) transactions += pendingMetaWrites.delete(pid) ? 1 : 0;
      if (isJournal && /pwrite64\([^<]*<[^>]*>, .*, (?:0|1048576)(?:\)| <)/.test(line)) {
        turns += 1;
        expect(transactions, `turn ${turns}`).toBeGreaterThanOrEqual(turns - 2);
      }
      if (isJournal && line.includes('pwrite')) {
        state = 'written';
        writers.add(pid);
      }
      // When another thread interrupts a call, strace prints its result on a later line.
      if (isJournal && line.includes('fdatasync(')) syncing.add(pid);
      if (syncing.has(pid) && line.endsWith(' = 0')) {
        syncing.delete(pid);
        state = 'synced';
      }
      if (/write\(1[<,].*"stream-/.test(line)) {
        expect(state, `before acknowledgment ${acks}`).toMatch(streams === 1 ? 'synced' : /synced|acknowledged/);
        state = 'acknowledged';
        acks += 1;
        ackThreads.add(pid);
      }
    }
    expect(acks).toBe(appends * streams);
    if (streams === 1) expect(turns).toBeGreaterThan(2);
    expect([...writers].some((pid) => ackThreads.has(pid))).toBe(thread === 'the main thread');
  });

  it('recovers commits that were not indexed before a crash', async () => {
    const directory = await tempDir('log');
    const copy = await tempDir('log');
    const log = await openAt(directory);
    // Exceed the in-memory limit, so that some stream heads are on disk, some are being written, and some are only in memory.
    const names = Array.from({ length: bufferedHeadsMax + 3_000 }, (_, number) => `stream-${number}` as StreamName);
    const heads = await Promise.all(names.map((name) => log.append(name, 'no-stream', commitOf('x'))));
    // A copy of the running log simulates a crash. The backup only flushes the journal.
    await log.backup(join(copy, logFileName), { copy: (to) => copyFile(join(directory, logFileName), to).then(() => ({})) });
    const recovered = await openAt(copy);
    const found = await Promise.all(names.map((name) => recovered.head(name)));
    expect(found).toEqual(heads);
    const next = await recovered.append(names[0]!, heads[0]!, commitOf('y'));
    expect(next.version).toBe(1);
  });

  it('commits that are only in the journal are readable and survive a crash', async () => {
    const directory = await tempDir('log');
    const crashed = await tempDir('log');
    const log = await openAt(directory);
    const heads = [await log.append(stream, 'no-stream', commitOf('first'))];
    heads.push(await log.append(stream, heads[0]!, commitOf('second')));
    // Copy the LMDB file first, so that the journal can be ahead of it.
    for (const name of [logFileName, journalFileName]) await copyFile(join(directory, name), join(crashed, name));
    const readOnly = await openAt(crashed, { readOnly: true });
    expect([readOnly.commitCount, await readOnly.head(stream)]).toEqual([2, heads[1]]);
    expect(await readAll(readOnly, stream)).toEqual(await readAll(log, stream));
    await readOnly.close();
    const recovered = await openAt(crashed);
    expect(await recovered.head(stream)).toEqual(heads[1]);
    await recovered.append(stream, heads[1]!, commitOf('third'));
    await recovered.close();
    // The journal is not needed after a clean shutdown.
    await rm(join(crashed, journalFileName));
    expect(await readAll(await openAt(crashed), stream)).toHaveLength(3);
  });

  it('rejects a journal that does not continue from the end of the log file', async () => {
    const directory = await tempDir('log');
    const older = await tempDir('log');
    const log = await openAt(directory);
    await log.append(stream, 'no-stream', commitOf('first'));
    await log.backup(join(older, logFileName));
    await log.append('s' as StreamName, 'no-stream', commitOf('second'));
    await log.close();
    const again = await openAt(directory);
    await again.append('t' as StreamName, 'no-stream', commitOf('third'));
    // Overwrite both journal areas, or the journal would still contain the missing commit.
    await again.backup(join(older, 'newer'));
    await again.append('u' as StreamName, 'no-stream', commitOf('fourth'));
    await copyFile(join(directory, journalFileName), join(older, journalFileName));
    for (const readOnly of [true, false])
      await expect(openAt(older, { readOnly })).rejects.toThrow(/continues with commit 3, but commit 2 is missing .*log repair/);
  });

  it('renewing the id of a copy creates a separate log with the same streams', async () => {
    const [directory, copy] = [await tempDir('log'), await tempDir('copy')];
    const log = await openAt(directory);
    const head = await log.append(stream, 'no-stream', commitOf('before'));
    await log.backup(join(copy, logFileName));
    const id = await renewLogId({ eventTypes, directory: copy, ...ports });
    const own = await openAt(copy);
    expect(own.id).toBe(id);
    expect(own.id).not.toBe(log.id);
    expect(own.namespace).toBe(log.namespace);
    const ownHead = { ...head, position: { ...head.position, logId: id } };
    expect(await own.head(stream)).toEqual(ownHead);
    // The two logs now diverge at the same commit number.
    await log.append(stream, head, commitOf('lost'));
    await own.append(stream, ownHead, commitOf('after'));
    await expect(own.commitAt(head.position)).rejects.toThrow(PositionOfAnotherLog);
    expect((await collect(own, 2)).map(({ events: [event] }) => event)).toMatchObject([{ text: 'before' }, { text: 'after' }]);
  });

  it('yields to the event loop while reading a stream from a slow disk', async () => {
    // By this clock, each commit takes half a millisecond.
    let ms = 0;
    const clock = { ...systemClock, monotonicMs: () => (ms += 0.5) };
    const log = await openLmdbLog({ eventTypes, directory: await tempDir('log'), ...ports, clock });
    await log.appendAll!(stream, 'no-stream', [commitOf('first'), ...Array.from({ length: 99 }, () => commitOf('more'))]);
    let [turns, read] = [0, 0];
    const count = () => read === 0 && ((turns += 1), setImmediate(count));
    setImmediate(count);
    for await (const batch of log.read(stream)) read += batch.length;
    await log.close();
    expect(read).toBe(100);
    expect(turns).toBeGreaterThanOrEqual(40);
  });

  it('grows beyond its initial size', async () => {
    const directory = await tempDir('log');
    const log = await openAt(directory);
    const text = 'x'.repeat(limits.postBytesMax);
    for (let round = 0; round < 10; round += 1) {
      await Promise.all(Array.from({ length: 500 }, (_, n) => log.append(`s-${round}-${n}` as StreamName, 'no-stream', commitOf(text))));
    }
    expect((await stat(join(directory, logFileName))).size).toBeGreaterThan(40 * 1024 * 1024);
    expect(await collect(log, 5_000)).toHaveLength(5_000);
  });
});

describe('failures of the LMDB log', () => {
  it('rejects a truncated file with advice, before LMDB can crash on it', async () => {
    const directory = await tempDir('log');
    const path = join(directory, logFileName);
    const log = await openAt(directory);
    const text = 'x'.repeat(limits.postBytesMax);
    await Promise.all(Array.from({ length: 200 }, (_, n) => log.append(`s-${n}` as StreamName, 'no-stream', commitOf(text))));
    await log.close();
    const { size } = await stat(path);
    for (const left of [size - 100_000, size / 2, 8_192]) {
      await truncate(path, left);
      for (const readOnly of [true, false]) {
        const opening = openAt(directory, { readOnly });
        await expect(opening).rejects.toThrow(LogCorrupt);
        await expect(opening).rejects.toThrow(`is truncated: it has ${left} of ${size} bytes (${path}). Stop the server`);
      }
    }
  });

  it.skipIf(!isRoot).each([1, mainThreadCommitsMin])(
    'rejects appends (%d at once) on a full disk without losing data, and recovers when space is freed',
    async (batchSize) => {
      const directory = await tempDir('full');
      await run('mount', ['-t', 'tmpfs', '-o', 'size=12m', 'tmpfs', directory]);
      onTestFinished(async () => void (await run('umount', ['-l', directory])));
      const ballast = join(directory, 'ballast');
      await writeFile(ballast, Buffer.alloc(6 * 1024 * 1024));
      const messages: string[] = [];
      const record = (_: object, message: string) => void messages.push(message);
      const log = await openAt(join(directory, 'log'), { logger: { ...silentLogger, warn: record, error: record } });
      const before: StreamHead[] = [];
      // Appends the same amount of text, whether in one commit or in many.
      const append = async () => {
        const commit = commitOf('x'.repeat(limits.postBytesMax / batchSize));
        const others = Array.from({ length: batchSize - 1 }, () => commit);
        return log.appendAll!(stream, before.at(-1) ?? 'no-stream', [commit, ...others]);
      };
      const fill = async (): Promise<unknown> => {
        for (;;) {
          try {
            before.push(...(await append()));
          } catch (error) {
            return error;
          }
        }
      };
      const error = await fill();
      expect(error).toBeInstanceOf(LogUnavailable);
      expect((error as Error).message).toMatch(/no space left.*free some/);
      // Repeated failures do no damage.
      for (let n = 0; n < 3; n += 1) {
        await expect(append()).rejects.toThrow(LogUnavailable);
      }
      expect(await log.head(stream)).toEqual(before.at(-1));
      expect(await readAll(log, stream)).toHaveLength(before.length);
      await rm(ballast);
      const after = (await append()).at(-1)!;
      expect(after.version).toBe(before.length + batchSize - 1);
      // Only state changes are logged. Thousands of appends can fail per second, and logging each would need disk space too.
      expect(messages).toEqual(['cannot write to the event log', 'the event log is writable again']);
      await log.close();
      const again = await openAt(join(directory, 'log'));
      expect(await readAll(again, stream)).toHaveLength(before.length + batchSize);
      expect(await again.head(stream)).toEqual(after);
      await again.close();
    },
  );

  it.skipIf(!isRoot)('reports a full disk when creating a log or its journal', async () => {
    const directory = await tempDir('full');
    await run('mount', ['-t', 'tmpfs', '-o', 'size=32k', 'tmpfs', directory]);
    onTestFinished(async () => void (await run('umount', ['-l', directory])));
    await writeFile(join(directory, 'ballast'), Buffer.alloc(20 * 1024));
    await expect(openLmdbLog({ eventTypes, directory, ...ports })).rejects.toThrow(/no space left for the event log: free some/);
    await rm(join(directory, 'ballast'));
    await run('mount', ['-o', 'remount,size=4m', directory]);
    await (await openAt(directory)).close();
    // A manual copy may lack the journal, which must then be recreated.
    await rm(join(directory, journalFileName));
    await writeFile(join(directory, 'ballast'), Buffer.alloc(3 * 1024 * 1024));
    const opening = openLmdbLog({ eventTypes, directory, ...ports });
    await expect(opening).rejects.toThrow(LogUnavailable);
    await expect(opening).rejects.toThrow(/no space left for the event log: free some/);
    await rm(join(directory, 'ballast'));
  });

  it('explains who must own a directory that is not writable', async () => {
    const directory = join(await tempDir('log'), 'log');
    await mkdir(directory, { mode: 0o500 });
    await writeFile(join(directory, logFileName), '');
    await chmod(join(directory, logFileName), 0o400);
    // Root can write anywhere, so the script switches to another user.
    const source = `
      import { openLmdbLog } from './src/events/lmdb/log.ts';
      import { eventTypes } from './src/network/events.ts';
      import { silentLogger } from './src/platform/logger.ts';
      import { systemRandom } from './src/platform/random.ts';
      if (process.getuid() === 0) process.setuid(65534);
      await openLmdbLog({ eventTypes, directory: ${JSON.stringify(directory)}, random: systemRandom, logger: silentLogger })
        .then(() => console.log('opened'), (error) => console.log(error.code, error.message));`;
    if (isRoot) await chmod(join(directory, '..'), 0o755);
    const { stdout } = await run(process.execPath, ['--input-type=module', '--eval', source]);
    expect(stdout).toMatch(/^LOG_UNAVAILABLE permission denied for the event log directory: make the user that runs Starling its owner/);
  });

  it('rejects a file that is not a log or has a newer format', async () => {
    const directory = await tempDir('log');
    await writeFile(join(directory, logFileName), 'these are not the bytes of a log'.repeat(1_000));
    await expect(openLmdbLog({ eventTypes, directory, ...ports })).rejects.toThrow(LogCorrupt);
    await writeFile(join(directory, logFileName), '');
    await expect(openLmdbLog({ eventTypes, directory, ...ports, readOnly: true })).rejects.toThrow('no event log has been created there');
    const empty = await tempDir('log');
    await expect(openLmdbLog({ eventTypes, directory: empty, ...ports, readOnly: true })).rejects.toThrow('there is no event log here');
    expect(await readdir(empty)).toEqual([]);
    const { parseDescriptor } = await import('../../src/events/log-descriptor.ts');
    const about = { format: 2, id: '00000000-0000-4000-8000-000000000000', namespace: 'n' };
    expect(() => parseDescriptor(about, '/data/log.mdb')).toThrow(/has format 2, .* supports format 1: use a newer version/);
    expect(() => parseDescriptor({ ...about, format: 1, id: 'x' }, '/data/log.mdb')).toThrow(LogCorrupt);
  });

  it('reports a corrupted commit by its number, without its content', async () => {
    const directory = await tempDir('log');
    const log = await openAt(directory);
    const heads: StreamHead[] = [];
    for (let n = 0; n < 5; n += 1)
      heads.push(await log.append(stream, heads.at(-1) ?? 'no-stream', commitOf(`the secret word number ${n}`)));
    await log.close();
    const path = join(directory, logFileName);
    const file = await openFile(path, 'r+');
    const bytes = await readFile(path);
    for (let at = bytes.indexOf('number 2'); at >= 0; at = bytes.indexOf('number 2', at + 1)) await file.write('X', at);
    await file.close();
    const damaged = await openAt(directory);
    const seen: number[] = [];
    const follow = async () => {
      for await (const batch of damaged.subscribe('start', AbortSignal.timeout(5_000))) seen.push(...batch.map(({ commit }) => commit));
    };
    await expect(follow()).rejects.toThrow(/^commit 3: the checksum does not match the content \(.*log repair --from BACKUP"$/);
    await expect(readAll(damaged, stream)).rejects.toThrow(LogCorrupt);
    expect(seen).toEqual([1, 2]);
    // Intact commits can still be read.
    expect((await damaged.commitAt(heads[4]!.position))?.commit).toBe(5);
  });

  it('rejects reads after it is closed', async () => {
    const log = await openAt(await tempDir('log'));
    const { position } = await log.append(stream, 'no-stream', commitOf('x'));
    await log.close();
    for (const reading of [log.head(stream), log.tail(), log.commitAt(position), readAll(log, stream)])
      await expect(reading).rejects.toThrow(LogUnavailable);
  });

  it.each([1, mainThreadCommitsMin])('detects a second writer process before %d appends can overwrite its commits', async (batchSize) => {
    const directory = await tempDir('log');
    const log = await openAt(directory);
    const head = await log.append(stream, 'no-stream', commitOf('mine'));
    await run(process.execPath, writerArguments(directory, '1', '3'));
    const others = Array.from({ length: batchSize - 1 }, () => commitOf('over theirs'));
    await expect(log.appendAll!(stream, head, [commitOf('over theirs'), ...others])).rejects.toThrow('another process is writing');
    await log.close();
    const again = await openAt(directory);
    expect(await readAll(again, 'stream-0' as StreamName)).toHaveLength(3);
    expect(await readAll(again, stream)).toHaveLength(1);
  });
});

describe('concurrent access to the LMDB log', () => {
  it("a read-only process can subscribe to another process's appends", async () => {
    const directory = await tempDir('log');
    await (await openAt(directory)).close();
    const reader = await openAt(directory, { readOnly: true });
    const ending = new AbortController();
    const seen: number[] = [];
    const following = (async () => {
      for await (const batch of reader.subscribe('start', ending.signal)) seen.push(...batch.map(({ commit }) => commit));
    })();
    await expect(reader.append(stream, 'no-stream', commitOf('x'))).rejects.toThrow('read-only');
    await run(process.execPath, writerArguments(directory, '4', '25'));
    await eventually(() => seen.length === 100, 'the reader has seen every commit');
    expect(seen).toEqual(Array.from({ length: 100 }, (_, n) => n + 1));
    expect(reader.commitCount).toBe(100);
    expect((await reader.tail())?.position.commit).toBe(100);
    expect(await reader.head('stream-3' as StreamName)).toMatchObject({ version: 24 });
    expect(await readAll(reader, 'stream-3' as StreamName)).toHaveLength(25);
    ending.abort();
    await following;
  });

  it('a backup during writes is a consistent snapshot', async () => {
    const log = await openAt(await tempDir('log'));
    const copy = await tempDir('copy');
    let stopped = false;
    const write = async (number: number) => {
      let head: ExpectedVersion = 'no-stream';
      while (!stopped) head = await log.append(`s${number}` as StreamName, head, { ...commitOf('x'), events: [noted, noted] });
      return head;
    };
    const writers = Promise.all(Array.from({ length: 16 }, (_, number) => write(number)));
    await eventually(() => log.commitCount > 500, 'there are commits to copy');
    const least = log.commitCount;
    await log.backup(join(copy, logFileName));
    const most = log.commitCount;
    stopped = true;
    await writers;
    expect((await stat(join(copy, logFileName))).mode & 0o777).toBe(0o600);
    const restored = await openAt(copy);
    expect([restored.id, restored.namespace]).toEqual([log.id, log.namespace]);
    expect(restored.commitCount).toBeGreaterThanOrEqual(least);
    expect(restored.commitCount).toBeLessThanOrEqual(most);
    const copied = await collect(restored, restored.commitCount);
    expect(copied).toEqual((await collect(log, log.commitCount)).slice(0, copied.length));
    await expect(log.backup(join(copy, logFileName))).rejects.toThrow();
  });
});

const noted = { type: 'CommandNoted' } as const;

function commitOf(text: string): NewCommit {
  return { events: [{ type: 'PostCreated', postId: '01928374-1234-7abc-8def-0123456789ab' as PostId, text }], time: 1_763_700_000_000 };
}

async function readAll(log: EventLog, name: StreamName): Promise<RecordedCommit[]> {
  const commits: RecordedCommit[] = [];
  for await (const batch of log.read(name)) commits.push(...batch);
  return commits;
}

async function collect(log: EventLog, count: number): Promise<RecordedCommit[]> {
  const commits: RecordedCommit[] = [];
  if (count === 0) return commits;
  for await (const batch of log.subscribe('start', AbortSignal.timeout(20_000))) {
    commits.push(...batch);
    if (commits.length >= count) break;
  }
  return commits;
}
