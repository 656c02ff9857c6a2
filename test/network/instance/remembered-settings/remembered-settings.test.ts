import { cp, readFile, rename, rm, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readConfig, type RawSettings } from '../../../../src/config/config.ts';
import { parseAccountKey, userIdOf, userStreamOf } from '../../../../src/events/ids.ts';
import { openLmdbLog } from '../../../../src/events/lmdb/log.ts';
import { eventTypes } from '../../../../src/network/events.ts';
import { systemRandom } from '../../../../src/platform/random.ts';
import { scheduleNewLog } from '../../../../src/network/instance/erasure/schedule.ts';
import { readContinuousBackup } from '../../../../src/network/instance/continuous-backup/status.ts';
import { saveProgress } from '../../../../src/network/instance/continuous-backup/table.ts';
import { membersOnlySetting, readIsClosedSite } from '../../../../src/network/instance/members-only/setting.ts';
import { chooseBackup } from '../../../../src/operations/backup/find-backups.ts';
import { restoreBackup } from '../../../../src/operations/backup/restore.ts';
import { runNode, type LocalNode } from '../../../../src/operations/run-node.ts';
import { systemClock } from '../../../../src/platform/clock.ts';
import { exists } from '../../../../src/platform/disk/exists.ts';
import { silentLogger } from '../../../../src/platform/logger.ts';
import { freshData } from '../../../support/fresh-data.ts';
import { livedInData } from '../../../support/lived-in/lived-in-data.ts';
import { requestFrom } from '../../../support/stranger.ts';
import { tempDir } from '../../../support/temp-dir.ts';
import { signUp } from '../../../support/user-client.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startTestPostgres } from '../../../support/postgres.ts';
import type { DomainEvent } from '../../../../src/events/event-types.ts';
import { recordedMode } from '../../../../src/network/identity/registration/mode-store.ts';
import { systemStreamsOf } from '../../../../src/operations/runtime/system-streams.ts';
import { postImages, upload } from '../../../support/images.ts';

const operation = { signal: new AbortController().signal, report: () => undefined };

/** Starts a server, or the temporary node of the command `job`, and stops it again. */
async function run<Value>(settings: RawSettings, work: (running: LocalNode) => Value | Promise<Value>, job?: string): Promise<Value> {
  const config = readConfig({ port: '0', ...settings }, {}, false);
  const running = await runNode(config, job ? [] : config.roles, silentLogger, job);
  try {
    return await work(running);
  } finally {
    await running.stop();
  }
}

const settingsOf = (settings: RawSettings) => run(settings, ({ config }) => config);
const readAnonymously = async ({ node }: LocalNode) => (await requestFrom({}, `${node.url}/api/v1/timelines/public`)).status;

async function backedUp({ node }: LocalNode): Promise<void> {
  const isCurrent = async () => {
    const status = await readContinuousBackup(node.readSide!.database, node.log, systemClock);
    return Boolean(status?.fullBackupAt) && status?.lagSeconds === 0;
  };
  await eventually(isCurrent, 'the backup is up to date');
}

async function postImage({ node }: LocalNode): Promise<void> {
  const [{ token }] = await signUp(node.url!, 'ada');
  await postImages(node.url!, token!, [{ id: (await upload(node.url!, token!)).id }]);
}

/** A log without the record of its creation, in which each user has registered and then caused these events. */
async function dataOfEarlierRelease(users: Record<string, readonly DomainEvent[]>): Promise<string> {
  const data = await freshData('earlier');
  const log = await openLmdbLog({ eventTypes, directory: join(data, 'log'), random: systemRandom, logger: silentLogger });
  await scheduleNewLog(log, systemClock);
  for (const [name, later] of Object.entries(users)) {
    const handle = parseAccountKey(name)!;
    const events = [{ type: 'UserRegistered', handle, name, passwordHash: '' }, ...later] as const;
    await log.append(userStreamOf(userIdOf(handle, log.namespace)), 'no-stream', { time: Date.now(), events });
  }
  await log.close();
  return data;
}

test('a backend stays closed until a start says otherwise', { tags: 'journey' }, async () => {
  const data = await freshData('backend');
  await settingsOf({ data, backendOnly: 'true' });
  expect(await run({ data }, readAnonymously)).toBe(404);
  expect(await run({ data }, ({ node }) => readIsClosedSite(node), 'export')).toBe(true);
  await settingsOf({ data, backendOnly: 'false' });
  expect(await run({ data }, readAnonymously)).toBe(200);
});

test('an omitted setting keeps its value, and a secret is asked for but never stored', async () => {
  const [data, media] = [await freshData('kept'), await tempDir('media')];
  const siteKey = 'ab'.repeat(32);
  const webhook = { webhookUrl: 'http://127.0.0.1:1/', webhookSecret: `whsec_${Buffer.alloc(24, 5).toString('base64')}` };
  const retention = { keepDays: '400', backupDays: '60', remoteContentDays: '500' };
  await settingsOf({ data, media, siteKey, internetAccess: 'none', ...retention, ...webhook, webhookTypes: 'like.created' });

  await expect(settingsOf({ data })).rejects.toThrow(/^STARLING_SITE_KEY is not set/);
  expect(await exists(join(data, 'site.key'))).toBe(false);
  expect(await settingsOf({ data, siteKey, ...webhook })).toMatchObject({
    media: { folder: media },
    internetAccess: [],
    keepDays: 400,
    backupDays: 60,
    remoteContentDays: 500,
    webhook: { types: ['like.created'] },
  });
  expect(await readFile(join(data, 'log/log.mdb'), 'latin1')).not.toContain(siteKey);
});

test('the backup goes on, and neither a restored nor a copied site writes into it unasked', async () => {
  const [data, backupTo, copies] = [await freshData('backup'), await tempDir('location'), await tempDir('copies')];
  await run({ data, backupTo }, backedUp);
  await run({ data }, async (running) => {
    await signUp(running.node.url!, 'ada');
    await backedUp(running);
  });

  const [restored, copied] = [join(copies, 'restored'), join(copies, 'copied')];
  const backup = await chooseBackup(backupTo, { clock: systemClock, signal: operation.signal });
  await restoreBackup(backup, readConfig({ data: restored, logLevel: 'silent' }, {}, false), systemClock);
  await cp(data, copied, { recursive: true });
  for (const copy of [restored, copied])
    await expect(settingsOf({ data: copy })).rejects.toThrow(`restored, moved or copied from ${data}, which used ${backupTo}`);
  await settingsOf({ data: copied, backupTo: 'none' });
  await symlink(backupTo, join(copies, 'link'));
  for (const path of [backupTo, join(copies, 'link')])
    await expect(settingsOf({ data: copied, backupTo: path })).rejects.toThrow(`a copy of ${data}, which uses ${backupTo} too`);
  await rename(data, join(copies, 'replaced'));
  await settingsOf({ data });
  await run({ data: copied, backupTo }, backedUp);
  const lookUp = ({ node }: LocalNode) => requestFrom({}, `${node.url}/api/v1/accounts/lookup?acct=ada`);
  await run({ data: restored, backupTo: 'none' }, async (running) => {
    await expect.poll(async () => (await lookUp(running)).status).toBe(200);
  });
  expect((await settingsOf({ data: restored })).backupTo).toBeUndefined();
});

test('a start without the credentials of the backup bucket is refused', async () => {
  const data = await freshData('bucket');
  await settingsOf({ data, backupTo: 'http://key:hunter2@127.0.0.1:1/bucket' });
  await expect(settingsOf({ data })).rejects.toThrow('STARLING_BACKUP_TO is not set, but this site uses http://127.0.0.1:1/bucket.');
  expect(await readFile(join(data, 'log/log.mdb'), 'latin1')).not.toContain('hunter2');
});

test('the first start after an upgrade continues the backup that the database names', async () => {
  const [data, location] = [await livedInData('upgraded'), await tempDir('location')];
  const report = { location, holder: 'old', leaseMs: 0, progress: { startedAt: 0 } };
  await run({ data }, ({ node }) => saveProgress(node.readSide!.database, report));
  await run({ data }, backedUp);
  await rm(join(data, 'postgres'), { recursive: true });
  expect((await settingsOf({ data })).backupTo).toEqual({ folder: location });
});

test("after an upgrade, neither a start, an import nor an export takes a site with a product's user for public", async () => {
  const data = await dataOfEarlierRelease({ ada: [{ type: 'ExternalIdLinked', externalId: '7' }], bob: [], cy: [] });
  for (const job of [undefined, 'import', 'export-user'])
    await expect(run({ data }, () => undefined, job)).rejects.toThrow(/^STARLING_BACKEND_ONLY is not set/);
  await settingsOf({ data, backendOnly: 'false' });
  expect((await settingsOf({ data })).backendOnly).toBe(false);
});

test('after an upgrade, a site with a server key is asked whether it is public, unless it has admitted people', async () => {
  const [data, serverKeys] = [await dataOfEarlierRelease({ ada: [] }), 'k'.repeat(40)];
  const setMode = (mode: 'OPEN' | 'CLOSED') =>
    run({ data }, ({ node }) => recordedMode.change(systemStreamsOf(node), () => [{ type: 'RegistrationModeChanged', mode }]));
  await expect(settingsOf({ data, serverKeys })).rejects.toThrow(/^STARLING_BACKEND_ONLY is not set/);
  await run({ data }, ({ node }) => membersOnlySetting.change(systemStreamsOf(node), () => [{ type: 'MembersOnlyEnabled' }]));
  await setMode('CLOSED');
  await expect(settingsOf({ data, serverKeys })).rejects.toThrow(/^STARLING_BACKEND_ONLY is not set/);
  await setMode('OPEN');
  expect((await settingsOf({ data, serverKeys })).backendOnly).toBe(false);
});

test('after an upgrade, a site with a server key and no user yet is asked too, but a new site is not', async () => {
  const [data, serverKeys] = [await dataOfEarlierRelease({}), 'k'.repeat(40)];
  await expect(settingsOf({ data, serverKeys })).rejects.toThrow(/^STARLING_BACKEND_ONLY is not set/);
  const fresh = { data: await freshData('new'), serverKeys };
  for (const _start of [1, 2]) expect((await settingsOf(fresh)).backendOnly).toBe(false);
});

test('a site changes its media store only to one with its uploads, unless they are given up', async () => {
  const [data, stores] = [await freshData('stores'), await tempDir('stores')];
  const [first, copy, empty] = ['first', 'copy', 'empty'].map((name) => join(stores, name)) as [string, string, string];
  await run({ data, media: first }, postImage);
  const refusal = `${copy} lacks this site's uploads. Set it to the previous store, ${first},`;
  for (const job of [undefined, 'erase']) await expect(run({ data, media: copy }, () => undefined, job)).rejects.toThrow(refusal);
  expect((await settingsOf({ data })).media).toEqual({ folder: first });

  const clone = join(stores, 'clone');
  await cp(data, clone, { recursive: true });
  await expect(run({ data: clone, media: first }, () => undefined, 'erase')).rejects.toThrow(`a copy of ${data}, which uses ${first} too`);

  await rename(first, copy);
  for (const job of [undefined, 'repair-media'])
    await expect(run({ data }, () => undefined, job)).rejects.toThrow(`${first}/files is missing, but this site has uploads`);
  await settingsOf({ data, media: copy });
  await expect(settingsOf({ data, media: empty })).rejects.toThrow(`the previous store, ${copy},`);
  await run(
    { data, media: empty },
    ({ runOperation }) => runOperation({ job: 'repair-media', arguments: { giveUp: true } }, operation),
    'repair-media',
  );
  expect((await settingsOf({ data, media: empty })).media).toEqual({ folder: empty });
});

test('the first start after an upgrade asks for the store that has the uploads', async () => {
  const [data, media] = [await dataOfEarlierRelease({ bob: [] }), join(await tempDir('store'), 'media')];
  await run({ data }, postImage);
  await rename(join(data, 'media'), media);
  await expect(settingsOf({ data })).rejects.toThrow(`${data}/media lacks this site's uploads`);
  await rm(join(data, 'postgres'), { recursive: true });
  await expect(settingsOf({ data })).rejects.toThrow(/^STARLING_MEDIA is not set.*DATABASE_URL/);
  expect(await exists(join(data, 'postgres'))).toBe(false);
  expect((await settingsOf({ data, media })).media).toEqual({ folder: media });
});

test('a site does not switch to an empty database, unless its own is lost', async () => {
  const postgres = await startTestPostgres();
  onTestFinished(() => postgres.stop());
  const { host, user } = postgres.connection;
  const urlOf = (name: string) => `postgresql://${user}:hunter2@/${name}?host=${encodeURIComponent(host)}`;
  const execute = (text: string) => postgres.database.query({ text });
  for (const name of ['first', 'second']) await execute(`create database ${name}`);
  const data = join(await tempDir('external'), 'data');
  await run({ data, database: urlOf('first') }, ({ node }) => signUp(node.url!, 'ada'));

  const omission = /^DATABASE_URL is not set, but this site uses postgresql:(?!.*hunter2).*\/first\./;
  await expect(settingsOf({ data })).rejects.toThrow(omission);
  await expect(run({ data }, () => undefined, 'registration')).rejects.toThrow(omission);
  expect(await exists(join(data, 'postgres'))).toBe(false);
  await expect(settingsOf({ data, database: urlOf('second') })).rejects.toThrow(/second is empty.*\/first\. .*mark-restored/);

  await execute('alter database first rename to renamed');
  await settingsOf({ data, database: urlOf('renamed') });
  for (const text of ['drop database renamed', 'create database renamed']) await execute(text);
  await settingsOf({ data, database: urlOf('renamed') });

  const markRestored = ({ runOperation }: LocalNode) => runOperation({ job: 'mark-restored', arguments: {} }, operation);
  await run({ data, database: urlOf('second') }, markRestored, 'mark-restored');
  await settingsOf({ data, database: urlOf('second') });
  await expect(settingsOf({ data })).rejects.toThrow('/second.');

  const embedded = await livedInData('embedded');
  await execute('create database third');
  await expect(settingsOf({ data: embedded, database: urlOf('third') })).rejects.toThrow(`state tables in ${embedded}/postgres`);
});
