import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { readConfig } from '../../src/config/config.ts';
import type { EventLog } from '../../src/events/event-log.ts';
import { serverIdentityStream } from '../../src/network/instance/members-only/federating.ts';
import { createServerKey } from '../../src/network/federation/server/identity.ts';
import { rewinds } from '../../src/network/instance/rewinds/setting.ts';
import { backUpCluster } from '../../src/operations/backup/back-up-cluster.ts';
import { restoreCluster } from '../../src/operations/backup/restore-cluster.ts';
import { restoreBackup } from '../../src/operations/backup/restore.ts';
import { configuredLog, openLogToRead } from '../../src/operations/log-copy/log-address.ts';
import { systemClock } from '../../src/platform/clock.ts';
import { silentLogger } from '../../src/platform/logger.ts';
import { systemRandom } from '../../src/platform/random.ts';
import { createSiteKey } from '../../src/platform/site-key.ts';
import type { Database } from '../../src/projections/postgres/database.ts';
import { openDatabase } from '../../src/projections/postgres/pg-database.ts';
import { withReplayLock } from '../../src/projections/replay/replay.ts';
import { startEsdbDouble } from '../support/esdb-protocol-double/server.ts';
import { createFreshData } from '../support/fresh-data.ts';
import { gql, gqlResponse, register } from '../support/graphql-client.ts';
import { pause } from '../support/live-page.ts';
import { startNatsBreakpoint } from '../support/nats-breakpoint.ts';
import { startNatsCluster, type NatsCluster } from '../support/nats-cluster.ts';
import { startTestPostgres, type TestPostgres } from '../support/postgres.ts';
import { fillSmallSite, newDatabaseUrl, siteKeyOf, wholeSmallSite, type SmallSite } from '../support/small-site.ts';
import { endOrphans, launchStarling, runStarling, startStarling, type StarlingProcess } from '../support/starling-process.ts';
import { createTempDir, type TempDir } from '../support/temp-dir.ts';
import { signUp, userClient, type CreatedPost, type UserClient } from '../support/user-client.ts';
import { eventually } from '../support/wait-for.ts';
import { waitForBackup } from '../support/continuous-backup.ts';

// The tests follow one site, and each continues where the last one ended.

type Environment = Record<string, string>;

let folder: TempDir;
let nats: NatsCluster;
let postgres: TestPostgres;
let site: SmallSite;
let env: Environment;
let nodes: StarlingProcess[] = [];
const at = (...names: string[]) => join(folder.path, ...names);
const ports = { clock: systemClock, random: systemRandom, logger: silentLogger };
const operation = { signal: new AbortController().signal, report: () => undefined };
const allLoaded = 'Loaded the snapshots of these read models: network, statistics, search.';

beforeAll(async () => {
  [folder, nats, postgres] = await Promise.all([createTempDir('backup'), startNatsCluster(), startTestPostgres()]);
  const server = await startStarling({ dataDirectory: await createFreshData(at('single')) });
  nodes = [server];
  site = await fillSmallSite(server.url, at('single'));
  await run(['backup', at('single.tar.gz'), '--data', at('single')], {});
  await stopNodes();
  env = await newSettings('media');
});

afterAll(async () => {
  await stopNodes();
  await Promise.all([nats.remove(), postgres.stop(), endOrphans(folder.path)]);
  await folder.remove();
});

const newSettings = async (media: string): Promise<Environment> => ({
  STARLING_LOG: 'jetstream',
  STARLING_LOG_REPLICAS: '3',
  STARLING_NATS_SYNC_INTERVAL: 'always',
  NATS_URL: nats.urls.join(),
  DATABASE_URL: await newDatabaseUrl(postgres),
  STARLING_MEDIA: at(media),
  STARLING_SITE_KEY: (await siteKeyOf(at('single'))).trim(),
});

async function run(args: readonly string[], environment = env, expected = 0): Promise<string> {
  const { exitCode, output } = await runStarling(args, { env: environment, timeoutMs: 120_000 });
  expect(exitCode, output).toBe(expected);
  return output;
}

async function startNode(environment = env): Promise<string> {
  nodes.push(await startStarling({ dataDirectory: at('node'), env: environment }));
  return nodes.at(-1)!.url;
}

const stopNodes = () => Promise.all(nodes.splice(0).map((node) => node.stop()));

const configWith = (changes: Environment) => readConfig({}, { ...env, ...changes }, false);

const restore = (name: string, changes: Environment = {}) =>
  restoreCluster({ backup: at(name), config: configWith(changes), withoutReadModels: false, ports, operation });

interface BackupChoices {
  readonly withoutMedia?: boolean;
  readonly report?: (progress: { readonly phase: string }) => void;
}

function backUp(changes: Environment, { withoutMedia = false, report = operation.report }: BackupChoices = {}) {
  const config = configWith(changes);
  const options = { file: at('other.tar.gz'), force: true, withoutMedia, withoutReadModels: false };
  return backUpCluster({ ...config, databaseUrl: config.databaseUrl! }, options, ports, { ...operation, report });
}

async function withLog<T>(work: (log: EventLog) => Promise<T>, changes: Environment = {}): Promise<T> {
  const { log } = await openLogToRead(configuredLog(configWith(changes)), ports);
  return work(log).finally(() => log.close());
}

async function connectDatabase(url = env['DATABASE_URL']!): Promise<Database> {
  const database = await openDatabase({ url }, ports);
  onTestFinished(() => database.close());
  return database;
}

const listStreams = async () => (await (await nats.client()).jetstreamManager()).streams.names().next();
const countRewinds = (changes?: Environment) => withLog(async (log) => (await rewinds.read(log)).value.length, changes);

/** Runs a command until it sends a request that matches to NATS. */
async function launchUntil(pattern: RegExp, args: readonly string[]) {
  const breakpoint = await startNatsBreakpoint(nats.urls[0]!);
  const reached = breakpoint.stopAt(pattern);
  const command = launchStarling(args, { ...env, NATS_URL: breakpoint.url });
  onTestFinished(() => {
    command.child.kill('SIGKILL');
    breakpoint.close();
  });
  await Promise.race([reached, command.ended.then(() => Promise.reject(new Error(command.output())))]);
  return { ...command, resume: () => breakpoint.resume() };
}

describe("restoring a single server's backup into a cluster", () => {
  test('names the settings that are missing or wrong before it writes anything', async () => {
    await expect(restore('single.tar.gz', { DATABASE_URL: '' })).rejects.toThrow(/set DATABASE_URL.*--data/);
    await expect(restore('single.tar.gz', { STARLING_MEDIA: '', STARLING_SITE_KEY: 'a'.repeat(64) })).rejects.toThrow(
      /STARLING_MEDIA.*STARLING_SITE_KEY.*"tar -xzOf FILE site.key"/,
    );
    expect(execFileSync('tar', ['-xzOf', at('single.tar.gz'), 'site.key'], { encoding: 'utf8' }).trim()).toBe(env['STARLING_SITE_KEY']);
    expect(await listStreams()).toEqual([]);
  });

  test('keeps nodes and a second restore out, and continues after kill -9', async () => {
    const command = ['restore', at('single.tar.gz')];
    const duringLog = await launchUntil(/PUB starling\.starling\.\S*user/, command);
    await expect(restore('single.tar.gz')).rejects.toThrow('another restore');
    duringLog.child.kill('SIGKILL');
    await duringLog.ended;

    const atEnd = await launchUntil(/"starling_copy":"complete"/, command);
    await expect(startNode()).rejects.toThrow(/incomplete copy.*starling restore/);
    atEnd.child.kill('SIGKILL');
    await atEnd.ended;

    expect(await run(command)).toContain(allLoaded);
    expect(await countRewinds()).toBe(1);
    const checkpoints = await (await connectDatabase()).query({ text: 'select from starling.checkpoints where place is not null' });
    expect(checkpoints).toHaveLength(3);
    expect(await site.inspect(await startNode())).toEqual(wholeSmallSite);
    expect(nodes[0]!.output()).not.toContain('were lost');
  });

  test('refuses running nodes, an existing log and a used database', async () => {
    const DATABASE_URL = await newDatabaseUrl(postgres);
    await expect(restore('single.tar.gz', { DATABASE_URL })).rejects.toThrow('stop every node');
    await expect(restore('single.tar.gz', { STARLING_SPACE: 'other' })).rejects.toThrow('set DATABASE_URL to an empty database');
    await stopNodes();
    await expect(restore('single.tar.gz', { DATABASE_URL })).rejects.toThrow('already contains an event log');
    expect((await listStreams()).filter((name) => name.includes('other'))).toEqual([]);
  });
});

describe('backing up a cluster', () => {
  test('refuses the wrong servers or version, and changes neither log nor database', async () => {
    const DATABASE_URL = await newDatabaseUrl(postgres);
    await expect(backUp({ STARLING_SPACE: 'typo' })).rejects.toThrow('there is no event log');
    await expect(backUp({ DATABASE_URL })).rejects.toThrow('not the database of this event log');
    await expect(backUp({ STARLING_MEDIA: 'none' })).rejects.toThrow(/STARLING_MEDIA is not set.*--without-media/);
    await expect(backUp({ STARLING_MEDIA: at('empty') })).rejects.toThrow('cannot back up the images');
    expect(await run(['backup', at('other.tar.gz')], { ...env, DATABASE_URL: '', STARLING_SPACE: 'typo' }, 2)).toContain('DATABASE_URL');
    expect([(await listStreams()).filter((name) => name.includes('typo')), await countRewinds()]).toEqual([[], 1]);

    const database = await connectDatabase();
    await database.query({ text: `insert into starling.additions values ('future', 'starling')` });
    await expect(backUp({})).rejects.toThrow('a newer version');
    await database.query({ text: `delete from starling.additions where name in ('future', 'apps of sessions')` });
    await expect(backUp({})).rejects.toThrow('an older version');
    await database.query({ text: `insert into starling.additions values ('apps of sessions', 'starling')` });
    expect((await readdir(folder.path)).filter((name) => name.startsWith('other.tar.gz'))).toEqual([]);
  });

  test('leaves out a site key that is missing or wrong, and says so', async () => {
    const created = await createServerKey(createSiteKey(env['STARLING_SITE_KEY']!, systemRandom), 'https://example.org');
    await withLog((log) => log.append(serverIdentityStream, 'no-stream', { time: Date.now(), events: [created] }));
    expect(await backUp({ STARLING_SITE_KEY: '' }, { withoutMedia: true })).toMatchObject({ siteKeyProblem: 'missing' });
    const wrong = { ...env, STARLING_SITE_KEY: 'a'.repeat(64) };
    expect(await run(['backup', at('keyless.tar.gz')], wrong)).toContain('the backup has no site key');
    expect(execFileSync('tar', ['-tzf', at('keyless.tar.gz')], { encoding: 'utf8' })).not.toContain('site.key');
  });

  test('waits for an erasure', async () => {
    const phases = new Set<string>();
    const [saving] = await withReplayLock(await connectDatabase(), async () => {
      const started = backUp({}, { report: ({ phase }) => phases.add(phase) });
      await eventually(() => phases.size > 0, 'the backup has begun');
      expect([...phases]).toEqual(['waiting for the running erasure or replay']);
      return [started];
    });
    expect(await saving).not.toHaveProperty('siteKeyProblem');
  });

  test('under load, with a leader change and an erasure, saves every acknowledged write', async () => {
    await run(['registration', 'open']);
    const url = await startNode({ ...env, STARLING_RATES: 'off' });
    const writers = await signUp(url, 'dee', 'eve');
    const load = startPosting(writers);
    await eventually(() => load.posts.length >= 20, 'the site is busy');
    const acknowledged = [...load.posts];

    // The backup stops after it has saved the tables and found the end of the log.
    const backup = await launchUntil(/CONSUMER\.CREATE/, ['backup', at('cluster.tar.gz')]);
    const late = await register(url, 'late');
    const erasure = launchStarling(['erase', '--grace', '0', '--data', at('node')]);
    await eventually(() => erasure.output().includes('waiting for the running backup'), 'the erasure waits', 60_000);
    await nats.stepDown('STARLING_starling');
    backup.resume();
    expect(await backup.ended, backup.output()).toBe(0);
    await load.stop();
    const lost = await writers[0].post('after the backup');
    expect(await erasure.ended, erasure.output()).toBe(0);
    // The log is now in another stream, and has redacted commits. Without the settings, the node makes the backup.
    await run(['backup', at('erased.tar.gz'), '--data', at('node')], {});

    // The actors' snapshots survive the loss, although they belong to the lost log.
    await stopNodes();
    const { streams } = await (await nats.client()).jetstreamManager();
    for (const name of await listStreams()) if (!name.startsWith('KV_')) await streams.delete(name);
    env = await newSettings('new-media');
    const output = await run(['restore', at('cluster.tar.gz')]);
    expect(output).toContain(allLoaded);
    expect(output).not.toContain('ignored the snapshot');
    const sessions = await (
      await connectDatabase()
    ).query({ text: 'select from starling.sessions where user_id = $1', values: [late.userId] });
    expect(sessions).toEqual([]);
    await run(['registration', 'approval']);

    const restored = await startNode({ ...env, STARLING_RATES: 'off' });
    expect(await site.inspect(restored)).toEqual(wholeSmallSite);
    const statusOf = async (post: CreatedPost) => (await fetch(new URL(new URL(post.url).pathname, restored))).status;
    for (const post of acknowledged) expect(await statusOf(post)).toBe(200);
    await gql(restored, 'mutation { createPost(input: { text: "again" }) { post { id } } }', {}, writers[0].token);
    expect([await statusOf(lost), await countRewinds()]).toEqual([404, 2]);
    const { errors } = await gqlResponse(restored, `{ privacy(atLeast: "${late.position}") { notSuggested } }`, {}, writers[0].token);
    expect(errors).toMatchObject([{ message: expect.stringContaining('log') }]);
    expect(await run(['verify', '--media'])).toContain('files compared');
    await stopNodes();
  });

  test('gives a file that can be restored or recovered into a data directory', async () => {
    // The cluster's settings are still set, as they would be in the operator's shell.
    const settings = { ...env, STARLING_MEDIA: '' };
    expect(await run(['restore', at('erased.tar.gz'), '--data', at('restored')], settings)).toContain('network, statistics, search');
    expect(await siteKeyOf(at('restored'))).toBe(await siteKeyOf(at('single')));
    await run(['recover', at('erased.tar.gz'), at('recovered'), '--until', 'end'], settings);
    expect(await run(['events', '--data', at('recovered')], {})).toContain('after the backup');

    // Without its NATS servers, the recovery cannot tell whether the cluster is still running.
    await run(['recover', at('erased.tar.gz'), at('unchecked'), '--until', 'end'], {});
    const allowed = await runStarling(['outbound', 'allow', '--data', at('unchecked')]);
    expect(allowed).toMatchObject({ exitCode: 1, output: expect.stringContaining('set its NATS_URL') });
  });
});

test("mark-restored prepares a copy of a cluster's stores, with the settings that Compose gives a gateway", async () => {
  const compose = parse(readFileSync(new URL('../../docker/compose.yaml', import.meta.url), 'utf8'), { merge: true }) as {
    services: { gateway: { environment: Record<string, string | null> } };
  };
  const constants = Object.entries(compose.services.gateway.environment).filter(([, value]) => value !== null && !value.includes('$'));
  const template = new URL(env['DATABASE_URL']!).pathname.slice(1);
  const { database, target } = await postgres.createDatabase({ template });
  await database.query({ text: 'delete from starling.sweeper_rests' });
  const copy = { DATABASE_URL: env['DATABASE_URL']!.replace(template, target.database), STARLING_SPACE: 'copy' };
  await run(['log', 'copy', 'jetstream:starling', 'jetstream:copy', '--log-only']);

  const local = { STARLING_DATA: at('container'), STARLING_HOST: '127.0.0.1' };
  await run(['mark-restored'], { ...(Object.fromEntries(constants) as Environment), ...env, ...copy, ...local });
  expect(await countRewinds(copy)).toBe((await countRewinds()) + 1);
  expect(await database.query({ text: 'select from starling.sweeper_rests' })).toHaveLength(1);

  // The first node on an empty database records a rewind too, although it has only just joined.
  await run(['mark-restored'], { ...env, ...copy, DATABASE_URL: await newDatabaseUrl(postgres) });
  expect(await countRewinds(copy)).toBe((await countRewinds()) + 3);
});

// No EventStoreDB server is available, so this uses the double of its protocol.
test('a site in EventStoreDB is restored and backed up without what refers to positions', async () => {
  const double = await startEsdbDouble();
  onTestFinished(() => double.close());
  const settings: Environment = {
    ...(await newSettings('esdb-media')),
    STARLING_LOG: 'eventstoredb',
    EVENTSTOREDB_URL: double.url,
    NATS_URL: '',
  };
  expect(await restore('single.tar.gz', settings)).toMatchObject({ hasNewPositions: true });
  const database = await connectDatabase(settings['DATABASE_URL']);
  expect(await database.query({ text: 'select from starling.sessions' })).toEqual([]);

  const url = await startNode(settings);
  await eventually(async () => (await fetch(`${url}/readyz`)).ok, 'the read models are built', 60_000);
  await gql(url, 'mutation { login(input: { handle: "ada", password: "correct horse battery" }) { token } }');
  expect(await database.query({ text: 'select from starling.sessions' })).toHaveLength(1);
  const saved = await backUp(settings);
  expect(saved).toMatchObject({ hasNewPositions: true, sessions: 0, pictures: 5 });
  expect(saved).not.toHaveProperty('readModels');
  await restoreBackup(at('other.tar.gz'), readConfig({ data: at('from-esdb'), logLevel: 'silent' }, {}, false), systemClock);
});

test('a second gateway takes the continuous backup over, and an empty cluster is restored from it', { timeout: 300_000 }, async () => {
  await stopNodes();
  const settingsOf = async (space: string) => ({
    ...(await newSettings(space)),
    STARLING_SPACE: space,
    STARLING_BACKUP_TO: at('location'),
  });
  const lost = await settingsOf('continuous');
  await restore('single.tar.gz', lost);
  const writer = await startStarling({ dataDirectory: at('writer'), env: lost, args: ['--roles', 'gateway'] });
  nodes.push(writer);
  const url = await startNode(lost);
  await waitForBackup(at('node'));
  await writer.kill();
  const { token } = (await gql(url, 'mutation { login(input: { handle: "ada", password: "correct horse battery" }) { token } }')).login;
  const { id } = await userClient(url, 'ada', token).post('after the failover');
  await waitForBackup(at('node'));
  await Promise.all(nodes.splice(0).map((node) => node.kill()));
  expect(await readdir(at('location'))).toHaveLength(1);

  const next = await settingsOf('successor');
  await run(['restore'], next);
  const restored = await startNode(next);
  expect(await site.inspect(restored)).toEqual(wholeSmallSite);
  expect(await gql(restored, `{ post(id: "${id}") { text } }`)).toEqual({ post: { text: 'after the failover' } });
});

const postIntervalMs = 40;

/** Each user posts steadily. A post whose outcome is unknown, as during an election, is not recorded. */
function startPosting(users: readonly UserClient[]) {
  const posts: CreatedPost[] = [];
  const stopping = new AbortController();
  const running = users.map(async (user) => {
    while (!stopping.signal.aborted) {
      await user.post(`number ${posts.length}`).then((post) => posts.push(post), Boolean);
      await pause(postIntervalMs, stopping.signal);
    }
  });
  return { posts, stop: () => (stopping.abort(), Promise.all(running)) };
}
