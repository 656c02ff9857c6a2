import { execFile } from 'node:child_process';
import { mkdir, readdir, readFile, rm, stat, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import type { DomainEvent, EventType } from '../../../../src/events/event-types.ts';
import { openEnvironment } from '../../../../src/events/lmdb/environment.ts';
import { commitKey } from '../../../../src/events/lmdb/format.ts';
import { openLmdbLog } from '../../../../src/events/lmdb/log.ts';
import { eventTypes } from '../../../../src/network/events.ts';
import { silentLogger } from '../../../../src/platform/logger.ts';
import { systemRandom } from '../../../../src/platform/random.ts';
import { formatPosition } from '../../../../src/events/position.ts';
import { limits } from '../../../../src/config/limits.ts';
import { findNextToPurge } from '../../../../src/network/content/removals/queries.ts';
import { findReadModels } from '../../../../src/operations/log-repair/read-models.ts';
import { recreateEvents, recreations } from '../../../../src/operations/log-repair/give-up/recreate-events.ts';
import type { Database, Queryable } from '../../../../src/projections/postgres/database.ts';
import { scratchFolder } from '../../../../src/operations/log-repair/replace-file.ts';
import { chooseBackup } from '../../../../src/operations/backup/find-backups.ts';
import { runCommand } from '../../../support/command-line.ts';
import { pageBytes } from '../../../support/file-damage.ts';
import { eventually } from '../../../support/wait-for.ts';
import { createTempDir, tempDir, type TempDir } from '../../../support/temp-dir.ts';
import { userClient } from '../../../support/user-client.ts';
import { readAll, readWholeLog } from '../../../support/whole-log.ts';
import { startWholeSystem } from '../../../support/whole-system.ts';
import { usePostgres } from '../../projections/setup.ts';
import { logOf, operation } from '../../redaction/erase.ts';
import { createInspector } from './exposure.ts';
import { repair, without } from './plans.ts';
import { createSite, type Site } from './site.ts';
import { erasureStreams } from '../../../../src/network/instance/erasure/events.ts';

const postgres = usePostgres();
let folder: TempDir;
let site: Site;

beforeAll(async () => {
  folder = await createTempDir('repair');
  site = await createSite(folder.path);
});
afterAll(() => folder.remove());

const numberOf = (type: EventType) => site.history.commits.find(({ events }) => events[0].type === type)!.commit;

async function copySite() {
  const data = join(await tempDir('repair'), 'data');
  await promisify(execFile)('cp', ['-a', site.data, data]);
  // It may still have a second copy of the commits.
  await truncate(join(data, 'log/journal'));
  return { data, file: join(data, 'log/log.mdb') };
}

async function run(...words: string[]) {
  const printed = vi.spyOn(console, 'log');
  const exitCode = await runCommand(words);
  const output = printed.mock.calls.join('\n');
  printed.mockRestore();
  return { exitCode, output };
}

/** Zeroes the text or its page everywhere, because LMDB keeps outdated copies of its pages. */
async function zero(file: string, text: string, blockBytes?: number): Promise<void> {
  const bytes = await readFile(file);
  expect(bytes.includes(text)).toBe(true);
  for (let at = bytes.indexOf(text); at >= 0; at = bytes.indexOf(text)) {
    const start = at - (at % (blockBytes ?? 1));
    bytes.fill(0, start, start + (blockBytes ?? text.length));
  }
  await writeFile(file, bytes);
}

/** In 0.4.0, a reader could make LMDB overwrite a transaction. The file is intact, but lacks those commits. */
async function leaveGap(file: string, ...numbers: number[]): Promise<void> {
  const environment = openEnvironment(file);
  const commits = environment.openDB('commits', { encoding: 'binary', keyEncoding: 'binary' });
  for (const number of numbers) await commits.remove(commitKey(number));
  await environment.backup(`${file}.compact`, true);
  await environment.close();
  await promisify(execFile)('mv', [`${file}.compact`, file]);
}

test('takes a damaged commit and a gap from a truncated backup, and keeps the id and the later commits', async () => {
  const { data, file } = await copySite();
  await leaveGap(file, numberOf('UserFollowed'));
  await zero(file, 'A post by dan');
  const backup = join(data, '../truncated.tar.gz');
  await writeFile(backup, (await readFile(site.backup)).subarray(0, -100));
  const damaged = await readFile(file);
  expect(await run('log', 'repair', '--data', data, '--from', backup, '--dry-run')).toMatchObject({ exitCode: 0 });
  expect((await readFile(file)).equals(damaged)).toBe(true);

  await mkdir(join(data, 'log', scratchFolder));
  await writeFile(join(data, 'log', scratchFolder, 'log.mdb'), 'left by a killed repair');
  expect(await run('log', 'repair', '--data', data, '--from', backup)).toMatchObject({ exitCode: 0 });
  expect(await readWholeLog(data)).toMatchObject({ id: site.history.id, commits: site.history.commits });
  expect(await readdir(join(data, 'log'))).not.toContain(scratchFolder);
  expect((await stat(file)).mode & 0o777).toBe(0o600);
});

test('refills an empty file from the continuous backup that the server last used, also with --from, and refuses while the site is running', async () => {
  const { data, file } = await copySite();
  const backupTo = await tempDir('continuous');
  const system = await startWholeSystem({ data, backupTo });
  await userClient(system.urls[0], 'ann', site.annToken).post('After the start');
  expect(await run('log', 'repair', '--data', data)).toMatchObject({ exitCode: 1, output: expect.stringContaining('stop it') });
  await eventually(() => chooseBackup(backupTo, { clock: system.node.clock }).catch(() => undefined), 'a full backup');
  await system.stop();
  const { id, commits } = await readWholeLog(data);
  for (const from of [[], ['--from', site.backup]]) {
    await truncate(file);
    await rm(join(data, 'log/journal'), { force: true });
    expect(await run('log', 'repair', '--data', data, ...from)).toMatchObject({ exitCode: 0 });
    expect(await readWholeLog(data)).toMatchObject({ id, commits });
  }

  // A backup that is merely unavailable must not lead to giving up its commits.
  await truncate(file);
  await rm(join(data, 'log/journal'), { force: true });
  await rm(backupTo, { recursive: true });
  const giveUp = () => run('log', 'repair', '--data', data, '--from', site.backup, '--give-up');
  expect(await giveUp()).toMatchObject({ exitCode: 1, output: expect.stringContaining('set STARLING_BACKUP_TO to none') });
  await mkdir(backupTo);
  expect(await giveUp()).toMatchObject({ exitCode: 1, output: expect.stringMatching(`STARLING_BACKUP_TO to none[^]*${backupTo}`) });
  vi.stubEnv('STARLING_BACKUP_TO', 'none');
  expect(await giveUp().finally(() => vi.unstubAllEnvs())).toMatchObject({ exitCode: 0 });
});

test('does not fill an empty file from the backup of another site, even without a database', async () => {
  const { data, file } = await copySite();
  await truncate(file);
  await rm(join(data, 'postgres'), { recursive: true });
  await writeFile(join(data, 'site.key'), 'ab'.repeat(32));
  const refused = { exitCode: 1, output: expect.stringContaining('no backup of this log') };
  expect(await run('log', 'repair', '--data', data, '--from', site.backup)).toMatchObject(refused);
});

test('without a database, an old backup never replaces an empty file, because it may have erased content', async () => {
  const { data, file } = await copySite();
  await truncate(file);
  await rm(join(data, 'postgres'), { recursive: true });
  const refused = { exitCode: 1, output: expect.stringMatching(/nothing shows how the event log ended.*"starling restore"/) };
  expect(await run('log', 'repair', '--data', data, '--from', site.backup, '--give-up')).toMatchObject(refused);
  expect((await stat(file)).size).toBe(0);
});

test('a post is not taken from a backup if nothing shows how the log ended', async () => {
  const damaged = { ...without(site.history, numberOf('PostCreated')), isEndCertain: false };
  const backup = without({ ...site.history, commits: site.history.commits.slice(0, numberOf('PostDeleted') - 1) });
  expect(await repair(damaged, [backup])).toMatchObject({ withheld: [numberOf('PostCreated')] });
});

test('the backup of a damaged log has what the database knows, so giving up commits after its restore keeps a deletion', async () => {
  const { data, file } = await copySite();
  await leaveGap(file, numberOf('PostDeleted'), numberOf('UserBlocked'));
  const [damaged, restored] = [join(data, '../damaged.tar.gz'), join(data, '../restored')];
  expect(await run('backup', damaged, '--data', data)).toMatchObject({ exitCode: 1 });
  expect(await run('restore', damaged, '--data', restored)).toMatchObject({ exitCode: 0 });
  expect(await run('log', 'repair', '--data', restored, '--give-up')).toMatchObject({ exitCode: 0 });
  const { events } = await readWholeLog(restored);
  expect(events('PostDeleted')).toContainEqual(site.history.events('PostDeleted')[0]);
  expect(events('UserBlocked')).toEqual(site.history.events('UserBlocked'));
});

test('a post is not taken from a backup if an unknown commit may have deleted it before an erasure', async () => {
  const log = await logOf(site.history.commits);
  const lost = [numberOf('PostCreated'), numberOf('PostDeleted')];
  const backup = without({ ...site.history, commits: site.history.commits.slice(0, lost[1]! - 1) });
  expect(await repair(without(site.history, ...lost), [backup])).toMatchObject({ withheld: [] });
  const started = { type: 'ErasureStarted', attempt: 1, deletedBy: Date.now() } as const;
  await log.append(erasureStreams.ErasureStarted, 'no-stream', { time: Date.now(), events: [started] });
  const { commits, withheld } = await repair(without({ ...site.history, commits: await readAll(log) }, ...lost), [backup]);
  expect(withheld).toEqual([lost[0]]);
  expect(JSON.stringify(commits)).not.toContain('A regretted post');
});

test('gives up commits only on request, and the site then works and keeps its block', async () => {
  const { data, file } = await copySite();
  const recreated = ['UserBlocked', 'AnswerRuleChanged', 'WordMuted', 'PostRemoved', 'ChannelLinkUsed'] as const;
  await leaveGap(file, ...recreated.map(numberOf), numberOf('ChannelCreated'));
  await zero(file, 'Nothing to see');
  const damaged = await readFile(file);
  const refused = await run('log', 'repair', '--data', data, '--from', site.backup);
  expect(refused).toMatchObject({ exitCode: 1, output: expect.stringMatching(/@ann: commits[^]*1 UserBlocked[^]*Nothing was changed/) });
  expect((await readFile(file)).equals(damaged)).toBe(true);
  expect(await run('log', 'repair', '--data', data, '--give-up')).toMatchObject({ exitCode: 0 });
  for (const type of recreated) expect(new Set((await readWholeLog(data)).events(type))).toEqual(new Set(site.history.events(type)));
  const removalsIn = (history: Site['history']) => new Set(history.events('PostDeleted').filter(({ restorable }) => restorable));
  expect(removalsIn(await readWholeLog(data))).toEqual(removalsIn(site.history));
  expect((await readWholeLog(data)).events('PostDeleted')).toHaveLength(site.history.events('PostDeleted').length);
  expect(await readdir(join(data, 'log'))).toContain('full-backup-needed');

  await mkdir(join(data, 'log', scratchFolder));
  const system = await startWholeSystem({ data });
  onTestFinished(() => system.stop());
  expect(await readdir(join(data, 'log'))).not.toContain(scratchFolder);
  await userClient(system.urls[0], 'ann', site.annToken).post('Still here');
  for (const words of [['verify'], ['replay'], ['backup', join(data, '../new.tar.gz')]])
    expect(await run(...words, '--data', data)).toMatchObject({ exitCode: 0 });
  await system.runOperation({ job: 'erase', arguments: { graceMs: 0 } }, operation);
  expect((await readFile(file)).includes('A regretted post')).toBe(false);
});

test('recovers to a point before a zeroed page, with the restrictions that are readable', async () => {
  const { data, file } = await copySite();
  const log = await openLmdbLog({ eventTypes, directory: join(data, 'log'), random: systemRandom, logger: silentLogger });
  const { stream } = site.history.events('UserRegistered')[0]!;
  const append = async (event: DomainEvent) => log.append(stream, await log.head(stream), { time: Date.now(), events: [event] });
  for (let count = 0; count < pageBytes / 100; count += 1) await append({ type: 'ProfileChanged', bio: `Bio ${count}`.padEnd(500) });
  await append({ type: 'AccountLocked' });
  await log.close();
  await truncate(join(data, 'log/journal'));
  await zero(file, `Bio ${Math.floor(pageBytes / 200)}`, pageBytes);
  const [to, until] = [join(data, '../recovered'), formatPosition({ logId: site.history.id, commit: numberOf('PostCreated'), index: 0 })];
  const warned = { exitCode: 0, output: expect.stringMatching(/commits \d+ to \d+ cannot be read.*@ann/) };
  expect(await run('recover', data, '--until', until, '--dry-run')).toMatchObject(warned);
  expect(await run('recover', data, to, '--until', 'end')).toMatchObject({ exitCode: 1, output: expect.stringContaining('log repair') });
  expect(await run('recover', data, to, '--until', until)).toMatchObject(warned);
  expect((await readWholeLog(to)).events('AccountLocked')).toContainEqual({ type: 'AccountLocked', stream });
});

test('the tables with which a repair compares leave no samples of text in PostgreSQL, because it may have been erased', async () => {
  const log = await logOf(site.history.commits);
  const { database, reach } = await postgres.project(log);
  await reach((await log.tail())!.position);
  const readModels = (await findReadModels(database))!;
  const sampled = new Set<string>();
  const watched: Database = {
    ...database,
    transaction: (options, work) =>
      database.transaction(options, (db) => {
        const query: Queryable['query'] = async (statement) => {
          const text = `select tablename || '.' || attname as name from pg_stats where schemaname = pg_my_temp_schema()::regnamespace::text`;
          if (statement.text === 'discard temp') for (const { name } of await db.query<{ name: string }>({ text })) sampled.add(name);
          return db.query(statement);
        };
        return work({ ...db, query });
      }),
  };
  await recreateEvents(log, { ...readModels, database: watched }, operation);
  expect(sampled).toContain('posts.place');
  for (const name of ['posts.text', 'users.name']) expect(sampled).not.toContain(name);
});

test.for([
  ['SessionsEnded', 'SessionsEnded', ['AccountSuspended']],
  ['PostScheduled', 'ScheduledPostCanceled', ['AccountSuspended']],
  ['WordMuted', 'WordMuted', []],
  ['PostRestored', 'PostRestored', ['PostRemovalExtended', 'PostRemovalExtended']],
  ['DeletionCanceled', 'DeletionCanceled', ['DeletionCanceled']],
] as const)('a lost %s is made up for by %s, or by %j if a table is damaged', async ([type, recreated, precautions]) => {
  const log = await logOf(site.history.commits);
  const { database, reach } = await postgres.project(log);
  await reach((await log.tail())!.position);
  const readModels = (await findReadModels(database))!;
  const damaged = without(site.history, site.history.commits.findLast(({ events }) => events[0].type === type)!.commit);
  async function appended() {
    const { loss } = await repair(damaged, [], readModels);
    return [loss!.recreated, loss!.precautions].map((additions) => additions.map(({ event }) => event.type));
  }
  expect(await appended()).toEqual([[recreated], []]);
  for (const [table, column] of [
    ['users', 'sessions_from'],
    ['scheduled_posts', 'revision'],
    ['muted_words', 'word'],
    ['posts', 'quote_policy'],
    ['deferred_deletions', 'owner_id'],
  ])
    await database.query({ text: `alter table ${readModels.network.schema}.${table} rename ${column} to damaged` });
  expect(await appended()).toEqual([[], precautions]);
});

test.for(['with', 'without'])('an account whose restoration is lost stays suspended, but is not deleted, %s read models', async (mode) => {
  const log = await logOf(site.history.commits);
  const { database, reach } = await postgres.project(log);
  await reach((await log.tail())!.position);
  const readModels = mode === 'with' ? await findReadModels(database) : undefined;
  const { loss } = await repair(without(site.history, numberOf('AccountRestored')), [], readModels);
  const appended = [...loss!.recreated, ...loss!.precautions].map(({ event }) => event.type);
  expect(appended).toEqual([...(readModels ? [] : ['PasswordChanged']), 'DeletionCanceled']);
});

test('a post whose restoration is lost without read models is not purged until 30 days after the repair', async () => {
  const { postId } = site.history.events('PostRestored')[0]!;
  const { loss, commits } = await repair(without(site.history, numberOf('PostRestored')), [], undefined);
  expect(loss!.precautions.map(({ event }) => event)).toContainEqual({ type: 'PostRemovalExtended', postId });
  const log = await logOf(commits);
  const { database, reach } = await postgres.project(log);
  const { position, time } = (await log.tail())!;
  await reach(position);
  expect(await findNextToPurge(database, time)).toContainEqual(expect.objectContaining({ id: postId, due: time + limits.removalUndoMs }));
});

test('the deletion of an account is recreated right after its handles, a removal before its deletion, and a narrowing after an edit', () => {
  const types = recreations.map(({ type }) => type);
  const ofPosts: EventType[] = ['PostRemoved', 'PostDeleted', 'PostPurged', 'PostEdited', 'PostNarrowed', 'PostUnliked'];
  expect([types.slice(0, 4), types.filter((type) => ofPosts.includes(type))]).toEqual([
    ['HandleClaimed', 'HandleChanged', 'HandleForgotten', 'AccountDeleted'],
    ofPosts,
  ]);
});

describe('whichever commit is given up, nobody can read or do more, and the log is sound', () => {
  test.for(['with', 'without'])('%s read models', async (mode) => {
    const { history } = site;
    const log = await logOf(history.commits);
    const { database, reach } = await postgres.project(log);
    await reach((await log.tail())!.position);
    const readModels = mode === 'with' ? await findReadModels(database) : undefined;
    const inspect = await createInspector(await postgres.createDatabase());
    const before = await inspect(history);
    expect(before.filter((line) => line.includes('For followers'))).toHaveLength(1);

    const numbers = history.commits.map(({ commit }) => commit);
    for (const lost of [...numbers.map((number) => [number]), ...(readModels ? [numbers.slice(3, 20), numbers.slice(12)] : [])]) {
      // With read models, not even the index is needed to tell whose commit it was.
      const damaged = { ...without(history, ...lost), ...(readModels && { heads: () => [] }) };
      const { commits, loss } = await repair(damaged, [], readModels);
      const title = `${lost.join()} ${history.commits[lost[0]! - 1]!.events[0].type}`;
      expect
        .soft(
          (await inspect({ ...history, commits })).filter((line) => !before.includes(line)),
          title,
        )
        .toEqual([]);
      if (readModels)
        expect
          .soft(
            loss!.precautions.filter(({ stream }) => stream.startsWith('user-')),
            title,
          )
          .toEqual([]);
    }
  });
});
