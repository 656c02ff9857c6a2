import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { compareLogs } from '../../src/operations/log-copy/compare-logs.ts';
import { copyLog } from '../../src/operations/log-copy/copy-log.ts';
import { formatLogAddress, parseLogAddress } from '../../src/operations/log-copy/log-address.ts';
import { readCommits } from '../../src/operations/log-copy/read-commits.ts';
import type { OperationContext } from '../../src/operations/runtime/context.ts';
import { systemClock } from '../../src/platform/clock.ts';
import { readConfig } from '../../src/config/config.ts';
import { openEventStoreDbImport, openEventStoreDbLog } from '../../src/events/eventstoredb/log.ts';
import { LogCorrupt, LogUnavailable, type EventLog, type RecordedCommit } from '../../src/events/event-log.ts';
import { userStreamOf, type CommandId, type UserId } from '../../src/events/ids.ts';
import { openJetStreamImport } from '../../src/events/jetstream/import.ts';
import { openJetStreamLog } from '../../src/events/jetstream/log.ts';
import { openLmdbImport, openLmdbLog } from '../../src/events/lmdb/log.ts';
import { createMemoryLog } from '../../src/events/memory-log.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { seededRandom, systemRandom } from '../../src/platform/random.ts';
import { startEsdbDouble } from '../support/esdb-protocol-double/server.ts';
import { forgeLog } from '../support/forged-log.ts';
import { startNatsServer } from '../support/nats-server.ts';
import { tempDir } from '../support/temp-dir.ts';
import { createWriter, postIdOf } from '../integration/projections/writer.ts';
import type { SourceLog } from '../../src/events/copy/log-import.ts';
import { eventTypes } from '../../src/network/events.ts';

const ports = { random: systemRandom, logger: silentLogger };
const quiet: OperationContext = { signal: new AbortController().signal, report: () => undefined };

const opened: { close(): Promise<void> }[] = [];
afterEach(async () => {
  for (const each of opened.splice(0)) await each.close();
});
async function open(directory: string, options: { readOnly?: boolean } = {}) {
  const log = await openLmdbLog({ eventTypes, directory, ...ports, ...options });
  opened.push(log);
  return log;
}

/** Fills a log with a run, users and posts. The commits have one or several events, with and without command metadata. */
async function fill(log: EventLog, users: number, commits: number): Promise<void> {
  const writer = createWriter(log);
  await writer.startRun(1, 1_700_000_000_000);
  for (let user = 0; user < users; user += 1) await writer.register(user);
  const heads = new Map<UserId, Awaited<ReturnType<EventLog['append']>>>();
  for (let number = 0; number < commits; number += users) {
    await Promise.all(
      Array.from({ length: Math.min(users, commits - number) }, async (_, user) => {
        const id = writer.userId(user);
        const stream = userStreamOf(id);
        const head = heads.get(id) ?? (await log.head(stream));
        const post = { type: 'PostCreated', postId: postIdOf(number + user), text: `größer 🐦 ${number}` } as const;
        const next = await log.append(stream, head, {
          time: 1_700_000_100_000 + number,
          events: number % 3 === 0 ? [post, { type: 'CommandNoted' }] : [post],
          ...(number % 2 === 0 && { metadata: { commandId: `c ${number}` as CommandId, fingerprint: 'print' } }),
        });
        heads.set(id, next);
      }),
    );
  }
}

async function readAll(log: EventLog): Promise<RecordedCommit[]> {
  const all: RecordedCommit[] = [];
  for await (const batch of readCommits(log, 'start', (await log.tail())?.position.commit ?? 0, quiet.signal)) all.push(...batch);
  return all;
}

async function copy(source: EventLog, directory: string, context = quiet, dense = true) {
  const target = await openLmdbImport({ eventTypes, directory, source: { id: source.id, namespace: source.namespace, dense }, ...ports });
  try {
    return await copyLog(source, target, context);
  } finally {
    await target.close();
  }
}

describe('a copy of an embedded log', () => {
  test('preserves the log id, the namespace and every position', async () => {
    const [from, to] = [await tempDir('from'), await tempDir('to')];
    const writing = await open(from);
    await fill(writing, 50, 3_000);
    // The source is still open for writing.
    const source = await open(from, { readOnly: true });
    expect(await copy(source, to)).toMatchObject({ copied: 3_051, commits: 3_051 });
    const log = await open(to);
    expect([log.id, log.namespace]).toEqual([source.id, source.namespace]);
    expect(await readAll(log)).toEqual(await readAll(source));
    expect(await compareLogs(source, log, (await source.tail())?.position, quiet)).toMatchObject({
      commits: 3_051,
      different: 0,
      missing: 0,
      added: 0,
    });
    // The copy has the same stream heads and accepts appends.
    const stream = userStreamOf(createWriter(source).userId(7));
    const head = await log.head(stream);
    expect(head).toEqual(await source.head(stream));
    await log.append(stream, head, { time: 1_800_000_000_000, events: [{ type: 'CommandNoted' }] });
  });

  test('preserves the id of an empty log', async () => {
    const source = await open(await tempDir('from'));
    const to = await tempDir('to');
    expect(await copy(source, to)).toMatchObject({ copied: 0, commits: 0 });
    expect((await open(to)).id).toBe(source.id);
  });

  test('cannot be opened while it is incomplete, and resumes where it stopped', async () => {
    const [from, to] = [await tempDir('from'), await tempDir('to')];
    const source = await open(from);
    await fill(source, 50, 7_000);
    const interrupt = new AbortController();
    const interrupted = copy(source, to, { signal: interrupt.signal, report: () => interrupt.abort(new Error('interrupted')) });
    await expect(interrupted).rejects.toThrow('interrupted');
    const advice = /is an incomplete copy of another log: run the same "starling log copy" command again/;
    await expect(openLmdbLog({ eventTypes, directory: to, ...ports })).rejects.toThrow(advice);
    await expect(openLmdbLog({ eventTypes, directory: to, ...ports, readOnly: true })).rejects.toThrow(LogUnavailable);
    const resumed = await copy(source, to);
    expect(resumed.commits).toBe(7_051);
    expect(resumed.copied).toBeLessThan(7_051);
    expect(resumed.copied).toBeGreaterThan(0);
    expect(await readAll(await open(to))).toEqual(await readAll(source));
  });

  test('catches up with the source, unless the copy has been written to', async () => {
    const [from, to] = [await tempDir('from'), await tempDir('to')];
    const source = await open(from);
    const writer = createWriter(source);
    await writer.register(1);
    await copy(source, to);
    await writer.post(1, 1);
    await writer.post(1, 2);
    await expect(copy(withFailingSubscription(source), to)).rejects.toThrow('broken');
    await expect(openLmdbLog({ eventTypes, directory: to, ...ports })).rejects.toThrow(/an incomplete copy/);
    await writer.post(1, 3);
    expect(await copy(source, to)).toMatchObject({ copied: 2, commits: 4 });
    expect(await copy(source, to)).toMatchObject({ copied: 0, commits: 4 });

    const log = await openLmdbLog({ eventTypes, directory: to, ...ports });
    const stream = userStreamOf(writer.userId(1));
    await log.append(stream, await log.head(stream), { time: 1_800_000_000_000, events: [{ type: 'CommandNoted' }] });
    const upTo = (await source.tail())?.position;
    expect(await compareLogs(source, log, upTo, quiet)).toMatchObject({ commits: 4, different: 0, missing: 0, added: 1 });
    await log.close();
    await expect(copy(source, to)).rejects.toThrow(/the target has 5 commits, and its last commit does not match the source/);
    await writer.post(1, 4);
    await expect(copy(source, to)).rejects.toThrow(/its last commit does not match the source/);
  });

  test('never overwrites another log', async () => {
    const [source, to] = [await open(await tempDir('from')), await tempDir('to')];
    const other = await openLmdbLog({ eventTypes, directory: to, ...ports });
    await createWriter(other).register(1);
    await other.close();
    await expect(copy(source, to)).rejects.toThrow(/contains another event log .*never overwrites data/);
    const reopened = await open(to);
    expect([reopened.id, reopened.commitCount]).toEqual([other.id, 1]);
  });

  test.each([
    ['version', { firstVersion: 2, predecessor: 1 }, /the chain is broken at commit 2: it has version 2, but version 1 comes next/],
    ['number', { commit: 5 }, /commit 2 is missing from the log: found commit 5 instead/],
    ['predecessor', { predecessor: 0 }, /it follows commit 0, but the stream's previous commit is 1/],
  ])('stops at a broken chain: %s', async (_, broken, message) => {
    const source = createMemoryLog({ eventTypes, random: seededRandom(1) });
    const writer = createWriter(source);
    await writer.register(1);
    await writer.post(1, 1);
    const [first, second] = await readAll(source);
    const filled = await openLmdbImport({
      eventTypes,
      directory: await tempDir('to'),
      source: { ...identityOf(source), dense: true },
      ...ports,
    });
    opened.push(filled);
    await expect(filled.append([first!, { ...second!, ...broken }])).rejects.toThrow(message);
    await expect(filled.append([{ ...second!, ...broken }])).rejects.toThrow(LogCorrupt);
  });
});

describe('a copy of a log with sparse positions', () => {
  test('gets a new log id and new positions, and preserves everything else', async () => {
    const original = createMemoryLog({ eventTypes, random: seededRandom(1) });
    await fill(original, 20, 5_000);
    const source = withSparsePositions(original);
    const to = await tempDir('to');
    const interrupt = new AbortController();
    await expect(
      copy(source, to, { signal: interrupt.signal, report: () => interrupt.abort(new Error('interrupted')) }, false),
    ).rejects.toThrow('interrupted');
    expect(await copy(source, to, quiet, false)).toMatchObject({ commits: 5_021 });
    expect(await copy(source, to, quiet, false)).toMatchObject({ copied: 0, commits: 5_021 });
    const log = await open(to);
    expect(log.id).not.toBe(source.id);
    expect(log.namespace).toBe(source.namespace);
    expect(await readAll(log)).toEqual(await readAll(original));
    expect(await compareLogs(source, log, (await source.tail())?.position, quiet)).toMatchObject({
      commits: 5_021,
      different: 0,
      missing: 0,
    });
  });
});

describe('a copy into EventStoreDB, and back', () => {
  const from = { clock: systemClock, ...ports };
  async function createTarget(source: EventLog) {
    const double = await startEsdbDouble();
    onTestFinished(() => double.close());
    const at = { url: double.url, space: 'copy', ...from };
    const copyInto = async (context = quiet, of = source) => {
      const target = await openEventStoreDbImport({ eventTypes, ...at, source: { id: of.id, namespace: of.namespace, dense: true } });
      try {
        return await copyLog(of, target, context);
      } finally {
        await target.close();
      }
    };
    const openCopy = async () => {
      const log = await openEventStoreDbLog({ eventTypes, ...at, existing: true });
      opened.push(log);
      return log;
    };
    return { into: copyInto, openCopy };
  }

  test('preserves streams, versions, times and the namespace, under a new log id', async () => {
    const source = await open(await tempDir('from'));
    await fill(source, 20, 300);
    const { into: copyInto, openCopy } = await createTarget(source);
    expect(await copyInto()).toMatchObject({ copied: 321, commits: 321 });
    const copied = await openCopy();
    expect(copied.namespace).toBe(source.namespace);
    expect(copied.id).not.toBe(source.id);
    const upTo = (await source.tail())?.position;
    expect(await compareLogs(source, copied, upTo, quiet)).toMatchObject({ commits: 321, different: 0, missing: 0, added: 0 });

    const back = await tempDir('back');
    expect(await copy(copied, back, quiet, false)).toMatchObject({ copied: 321 });
    const returned = await open(back);
    expect(await readAll(returned)).toEqual(await readAll(source));
    expect([returned.namespace, new Set([source.id, copied.id, returned.id]).size]).toEqual([source.namespace, 3]);
  });

  test('cannot be opened while it is incomplete, resumes, and catches up with the source', async () => {
    const source = await open(await tempDir('from'));
    await fill(source, 20, 100);
    const { into: copyInto, openCopy } = await createTarget(source);
    await expect(openCopy()).rejects.toThrow(/there is no event log in EventStoreDB: it has no stream copy:log/);
    await expect(copyInto(quiet, withFailingSubscription(source))).rejects.toThrow('broken');
    await expect(openCopy()).rejects.toThrow(/"copy" in EventStoreDB is an incomplete copy of another log/);
    const resumed = await copyInto();
    expect(resumed.commits).toBe(121);
    expect(resumed.copied).toBeLessThan(121);
    await createWriter(source).register(77);
    await expect(copyInto(quiet, withFailingSubscription(source))).rejects.toThrow('broken');
    await expect(openCopy()).rejects.toThrow(/an incomplete copy/);
    expect(await copyInto()).toMatchObject({ copied: 1, commits: 122 });
    const copied = await openCopy();
    expect(await compareLogs(source, copied, (await source.tail())?.position, quiet)).toMatchObject({ commits: 122, different: 0 });
    await createWriter(copied).register(78);
    await expect(copyInto()).rejects.toThrow(/the target has 123 commits, and its last commit does not match the source/);
    await expect(copyInto(quiet, await open(await tempDir('from')))).rejects.toThrow(/contains another event log .*never overwrites data/);
  });
});

describe('a copy into JetStream, and back', () => {
  let server: Awaited<ReturnType<typeof startNatsServer>>;
  beforeAll(async () => {
    server = await startNatsServer({ jetStream: true });
  });
  afterAll(() => server.remove());
  const at = (space: string) => ({ servers: [server.url], name: 'copy', space, replicas: 1, clock: systemClock, ...ports });
  const copyInto = async (space: string, source: EventLog, dense = true) => {
    const target = await openJetStreamImport({ eventTypes, ...at(space), source: { id: source.id, namespace: source.namespace, dense } });
    try {
      return await copyLog(source, target, quiet);
    } finally {
      await target.close();
    }
  };
  const openCopy = async (space: string) => {
    const log = await openJetStreamLog({ eventTypes, ...at(space), existing: true });
    opened.push(log);
    return log;
  };

  test('preserves the log id, the namespace and every position', async () => {
    const source = await open(await tempDir('from'));
    await fill(source, 20, 500);
    expect(await copyInto('whole', source)).toMatchObject({ copied: 521, commits: 521 });
    const copied = await openCopy('whole');
    expect([copied.id, copied.namespace]).toEqual([source.id, source.namespace]);
    expect(await readAll(copied)).toEqual(await readAll(source));
    const stream = userStreamOf(createWriter(source).userId(7));
    expect(await copied.head(stream)).toEqual(await source.head(stream));

    const back = await tempDir('back');
    expect(await copy(copied, back)).toMatchObject({ copied: 521 });
    const returned = await open(back);
    expect(returned.id).toBe(source.id);
    expect(await compareLogs(copied, returned, (await source.tail())?.position, quiet)).toMatchObject({
      commits: 521,
      different: 0,
      missing: 0,
    });
  });

  test('cannot be opened while it is incomplete, resumes, and catches up with the source', async () => {
    const source = await open(await tempDir('from'));
    await fill(source, 20, 100);
    await expect(openCopy('part')).rejects.toThrow(/there is no event log in JetStream: it has no stream STARLING_part/);
    await expect(copyInto('part', withFailingSubscription(source))).rejects.toThrow('broken');
    const unfinished = /the space "part" in JetStream is an incomplete copy of another log/;
    await expect(openCopy('part')).rejects.toThrow(unfinished);
    await expect(openJetStreamLog({ eventTypes, ...at('part') })).rejects.toThrow(unfinished);
    const resumed = await copyInto('part', source);
    expect([resumed.copied < 121, resumed.commits]).toEqual([true, 121]);
    await createWriter(source).register(77);
    await expect(copyInto('part', withFailingSubscription(source))).rejects.toThrow('broken');
    await expect(openCopy('part')).rejects.toThrow(unfinished);
    expect(await copyInto('part', source)).toMatchObject({ copied: 1, commits: 122 });
    const copied = await openCopy('part');
    expect(await compareLogs(source, copied, (await source.tail())?.position, quiet)).toMatchObject({ commits: 122, different: 0 });
    await createWriter(copied).register(78);
    await expect(copyInto('part', source)).rejects.toThrow(/the target has 123 commits, and its last commit does not match the source/);
    await expect(copyInto('part', await open(await tempDir('from')))).rejects.toThrow(/contains another event log .*never overwrites data/);
  });

  test('fails instead of shifting positions when there is another writer', async () => {
    const source = await open(await tempDir('from'));
    await fill(source, 5, 20);
    const target = await openJetStreamImport({
      eventTypes,
      ...at('crowded'),
      source: { id: source.id, namespace: source.namespace, dense: true },
    });
    opened.push(target);
    const all = await readAll(source);
    await target.append(all.slice(0, 3));
    const other = await openJetStreamImport({
      eventTypes,
      ...at('crowded'),
      source: { id: source.id, namespace: source.namespace, dense: true },
    });
    opened.push(other);
    await other.append(all.slice(3, 4));
    await expect(target.append(all.slice(4, 5))).rejects.toThrow(/commit 4 is missing from the log: found commit 5 instead/);
    await expect(target.append([{ ...all[3]!, time: 0 }])).rejects.toThrow(/commit 4 differs.*another process is writing/);
  });

  test('gets a new log id if the source has sparse positions', async () => {
    const original = createMemoryLog({ eventTypes, random: seededRandom(1) });
    await fill(original, 5, 50);
    const source = withSparsePositions(original);
    expect(await copyInto('spread', source, false)).toMatchObject({ copied: 56 });
    expect(await copyInto('spread', source, false)).toMatchObject({ copied: 0, commits: 56 });
    const copied = await openCopy('spread');
    expect(copied.id).not.toBe(source.id);
    expect(await readAll(copied)).toEqual(await readAll(original));
  });
});

describe('a log address', () => {
  const config = { ...readConfig({}, {}), eventStoreDbUrl: 'esdb://u:secret@h:2113' };
  test('names a data directory or a space, and shows no password', () => {
    expect(parseLogAddress('/d/x', config)).toEqual({ engine: 'lmdb', directory: '/d/x' });
    expect(parseLogAddress('lmdb:/d/x', config)).toEqual({ engine: 'lmdb', directory: '/d/x' });
    const address = parseLogAddress('eventstoredb:town', config);
    expect(address).toEqual({ engine: 'eventstoredb', space: 'town', url: config.eventStoreDbUrl });
    expect(formatLogAddress(address)).toBe('eventstoredb:town');
    expect(() => parseLogAddress('eventstoredb:town', { ...config, eventStoreDbUrl: undefined })).toThrow(/needs EVENTSTOREDB_URL/);
    const town = parseLogAddress('jetstream:town', { ...config, natsUrl: ['nats://u:secret@h:4222'], logReplicas: 3 });
    expect(town).toMatchObject({ engine: 'jetstream', space: 'town', replicas: 3 });
    expect(formatLogAddress(town)).toBe('jetstream:town');
    expect(() => parseLogAddress('jetstream:town', config)).toThrow(/needs NATS_URL/);
    expect(() => parseLogAddress('kafka:x', config)).toThrow(/"kafka:" is not a supported event log: use lmdb:DIRECTORY/);
    expect(() => parseLogAddress('lmdb:', config)).toThrow(/"lmdb:" is not a valid log address/);
  });
});

describe('a comparison of two logs', () => {
  const changes: readonly (readonly [string, (commit: RecordedCommit) => RecordedCommit, RegExp])[] = [
    [
      'the time',
      (commit) => ({ ...commit, time: commit.time + 1 }),
      /commit 2 \(user-.*, version 1\): the time is \d+ in FROM and \d+ in TO/,
    ],
    ['the stream', (commit) => ({ ...commit, stream: userStreamOf('x' as UserId) }), /the stream is user-.* in FROM and user-x in TO/],
    ['the version', (commit) => ({ ...commit, firstVersion: 7 }), /the version is 1 in FROM and 7 in TO/],
    ['the chain', (commit) => ({ ...commit, predecessor: 0 }), /the predecessor is 1 in FROM and 0 in TO/],
    [
      'the metadata',
      (commit) => ({ ...commit, metadata: { commandId: 'x' as CommandId, fingerprint: '' } }),
      /metadata of the command differs/,
    ],
    [
      'the type',
      (commit) => ({ ...commit, events: [{ type: 'CommandNoted' }] }),
      /the type of event 0 is PostCreated in FROM and CommandNoted/,
    ],
    [
      'the content',
      (commit) => ({ ...commit, events: [{ type: 'PostCreated', postId: postIdOf(1), text: 'secret' }] }),
      /the content of event 0 \(PostCreated\) differs/,
    ],
    [
      'the events',
      (commit) => ({ ...commit, events: [...commit.events, { type: 'CommandNoted' }] }),
      /number of events is 1 in FROM and 2/,
    ],
  ];
  test.each(changes)('locates a difference in %s', async (_, change, message) => {
    const source = await open(await tempDir('from'));
    const writer = createWriter(source);
    await writer.register(1);
    await writer.post(1, 1, 'secret text');
    await writer.register(2);
    const [first, second, third] = await readAll(source);
    const target = await forgeLog(source, [first!, change(second!), third!]);
    const found = await compareLogs(source, target, (await source.tail())?.position, quiet);
    expect(found).toMatchObject({ commits: 3, different: 1, missing: 0, firstDifference: expect.stringMatching(message) });
    expect(found.firstDifference).not.toContain('secret');
  });

  test('counts the commits that are missing at the end', async () => {
    const source = await open(await tempDir('from'));
    const writer = createWriter(source);
    for (let user = 1; user <= 5; user += 1) await writer.register(user);
    const target = await forgeLog(source, (await readAll(source)).slice(0, 2));
    expect(await compareLogs(source, target, (await source.tail())?.position, quiet)).toMatchObject({
      commits: 2,
      different: 0,
      missing: 3,
      firstDifference: expect.stringMatching(/^commit 3 \(user-.*, version 0\): missing in TO$/),
    });
  });
});

function identityOf({ id, namespace }: EventLog): Omit<SourceLog, 'dense'> {
  return { id, namespace };
}

/** Wraps a log so that its subscription fails before the last commit of the first batch. */
function withFailingSubscription(log: EventLog): EventLog {
  return {
    ...log,
    async *subscribe(after, signal) {
      for await (const batch of log.subscribe(after, signal)) {
        if (batch.length > 1) yield batch.slice(0, -1);
        throw new Error('broken');
      }
    },
  };
}

/** Wraps a log to give it sparse commit numbers, like an engine that uses byte offsets. */
function withSparsePositions(log: EventLog): EventLog {
  const toSparse = (commit: number) => commit * 1_000 + 7;
  const moved = (commit: RecordedCommit): RecordedCommit => ({
    ...commit,
    commit: toSparse(commit.commit),
    predecessor: commit.predecessor === null ? null : toSparse(commit.predecessor),
  });
  return {
    ...log,
    async tail() {
      const tail = await log.tail();
      return tail && { ...tail, position: { ...tail.position, commit: toSparse(tail.position.commit) } };
    },
    async *subscribe(after, signal) {
      const from = after === 'start' ? 'start' : { ...after, commit: (after.commit - 7) / 1_000 };
      for await (const batch of log.subscribe(from, signal)) yield batch.map(moved);
    },
  };
}
