import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { limits } from '../../src/config/limits.ts';
import { userStreamOf, type UserId } from '../../src/events/ids.ts';
import { recordKeys } from '../../src/network/model/unrecorded-rows/record-keys.ts';
import { features } from '../../src/network/registry.ts';
import { describeUnrecordedRows, unrecordedRowsJob } from '../../src/network/unrecorded-rows.ts';
import type { StatusReport } from '../../src/operations/status/node-status.ts';
import { createFreshData } from '../support/fresh-data.ts';
import { gql, register } from '../support/graphql-client.ts';
import { storeLegacySettings, storeTracker, withUnrecordedRowsHeld } from '../support/unrecorded-rows.ts';
import { tokenOf } from '../support/lived-in/log-in.ts';
import { password } from '../support/lived-in/people.ts';
import { appAt } from '../support/mastodon-app.ts';
import { quietOperation } from '../support/moderated-site.ts';
import { createTempDir, type TempDir } from '../support/temp-dir.ts';
import { userClient } from '../support/user-client.ts';
import { chooseSettings, loseDatabase, readSettings } from '../support/user-settings.ts';
import { readAll } from '../support/whole-log.ts';
import { startWholeSystem, type WholeSystem } from '../support/whole-system.ts';
import { startJob } from '../support/run-job.ts';

let folder: TempDir;
let data: string;
let system: WholeSystem;
const partners = ['pam', 'pat', 'pia'];
const patient = { timeout: 30_000 };

const sql = (text: string) => system.services.database.query({ text });
const warnings = async () =>
  ((await system.runOperation({ job: 'status', arguments: {} }, quietOperation)) as StatusReport).warnings.join('\n');
const settingsOf = ({ token }: { token: string }) => readSettings(system.urls[1], token);
const eventsOf = async ({ userId }: { userId: string }) =>
  (await readAll(system.node.log)).flatMap(({ stream, events }) =>
    stream === userStreamOf(userId as UserId) ? events.map(({ type }) => type) : [],
  );

async function newUser(handle: string, storedAs: 'events' | 'rows' = 'events') {
  const { token, userId } = await register(system.urls[0], handle, password);
  const ids = await (storedAs === 'rows'
    ? storeLegacySettings(system, { token, userId }, partners)
    : chooseSettings(system.urls[0], token, partners));
  return { ...userClient(system.urls[0], handle, token), token, userId, ...ids, settings: await settingsOf({ token }) };
}

const legacyUser = (handle: string) => withUnrecordedRowsHeld(() => newUser(handle, 'rows'));

/** Runs the migration three times concurrently, as the gateways of a cluster do. Its command ids are dropped, as erasure drops them. */
async function migrate(): Promise<void> {
  const { commands, database } = system.services;
  const send: typeof commands.send = (userId, command) => commands.send(userId, command);
  const stops = [1, 2, 3].map(() =>
    startJob(unrecordedRowsJob({ ...system.services, commands: { ...commands, send } }), system.services.clock),
  );
  onTestFinished(async () => void (await Promise.all(stops.map((stop) => stop()))));
  await expect.poll(() => describeUnrecordedRows(database), patient).toEqual([]);
  await Promise.all(stops.map((stop) => stop()));
}

beforeAll(async () => {
  folder = await createTempDir('rows');
  data = await createFreshData(join(folder.path, 'data'));
  system = await startWholeSystem({ secondGateway: true, data });
  for (const handle of partners) await register(system.urls[0], handle);
});

afterAll(async () => {
  await system.stop();
  await folder.remove();
});

test('a new system has nothing to migrate', async () => {
  await newUser('nia');
  expect(await describeUnrecordedRows(system.services.database)).toEqual([]);
});

test('rows become events once, and status warns until then', async () => {
  const ada = await withUnrecordedRowsHeld(async () => {
    const user = await newUser('ada', 'rows');
    expect(await warnings()).toMatch(/not in the event log yet.*conversations; filters.*posting defaults; trackers/);
    expect((await eventsOf(user)).join()).not.toMatch(/Default|Filter|Conversation|Tracker/);
    return user;
  });
  expect(ada.settings).toMatchObject({
    conversations: { edges: [{ node: { id: ada.mutedId, muted: true } }] },
    preferences: { 'posting:default:visibility': 'private', 'posting:default:sensitive': true, 'posting:default:language': 'de' },
    mutedWords: ['hail', 'rain'],
  });
  await migrate();
  expect(await settingsOf(ada)).toEqual(ada.settings);
  const types = await eventsOf(ada);
  const counts = ['Default', 'FilterSaved', 'Conversation', 'Tracker'].map(
    (prefix) => types.filter((type) => type.startsWith(prefix)).length,
  );
  expect(counts).toEqual([3, 3, 4, 3]);
  expect(await warnings()).not.toMatch(/not in the event log/);
  expect(await sql('select from starling.app_notes')).toEqual([]);
});

test('resumes after a crash between appending the events and removing the rows', async () => {
  const ben = await legacyUser('ben');
  for (const { selectKeys, record } of features.flatMap(({ unrecordedRows = [] }) => unrecordedRows))
    for (const { key } of await system.services.database.query<{ key: string }>({ text: selectKeys })) await record(system.services, key);
  await system.caughtUp();
  const recorded = await eventsOf(ben);
  expect(await settingsOf(ben)).toEqual(ben.settings);
  await migrate();
  expect([await eventsOf(ben), await settingsOf(ben)]).toEqual([recorded, ben.settings]);
});

test('a later change wins, even over rows from an old database dump', async () => {
  const tables = ['starling.app_notes', 'starling.conversation_marks', 'trackers.trackers'];
  const cyd = await withUnrecordedRowsHeld(async () => {
    const user = await newUser('cyd', 'rows');
    for (const table of tables) await sql(`create table ${table}_dump as table ${table}`);
    return user;
  });
  const app = appAt(system.urls[0], cyd.token);
  await app.patch('accounts/update_credentials', { source: { privacy: 'unlisted', language: '' } });
  for (const { id } of cyd.settings.filters) await app.delete(`/api/v2/filters/${id}`);
  await cyd.ask(`mutation { muteConversation(id: "${cyd.mutedId}", muted: false) { userErrors { code } } }`);
  await cyd.act('stopTracker', `id: "${cyd.trackerId}"`);
  const [changed, recorded] = [await settingsOf(cyd), await eventsOf(cyd)];
  expect(changed).toMatchObject({
    conversations: { edges: [{ node: { muted: false } }] },
    preferences: { 'posting:default:visibility': 'unlisted', 'posting:default:sensitive': true, 'posting:default:language': null },
    filters: [],
    mutedWords: [],
  });

  for (const table of tables)
    await sql(`delete from ${table}; insert into ${table} overriding system value table ${table}_dump; drop table ${table}_dump`);
  await migrate();
  expect(await eventsOf(cyd)).toEqual(recorded);
  await expect.poll(() => settingsOf(cyd), patient).toEqual(changed);
});

test('trackers that have not been migrated count toward the limit', async () => {
  const tom = await register(system.urls[0], 'tom');
  for (let count = 0; count < limits.trackersPerUserMax; count++) await storeTracker(system, tom, 'owl');
  expect(await userClient(system.urls[0], 'tom', tom.token).act('launchTracker', 'track: ["owl"]')).toBe('too-many-trackers');
});

test('drops the rows of deleted and unknown accounts, in several batches', async () => {
  const dan = await legacyUser('dan');
  await dan.act('deleteAccount', `password: "${password}"`);
  await sql(`insert into starling.app_notes select gen_random_uuid(), 'posting', 'sensitive', 'true' from generate_series(1, 120)`);
  await migrate();
  expect((await eventsOf(dan)).at(-1)).toBe('AccountDeleted');
});

test('keeps only the rows that could not be recorded', async () => {
  await sql(`create table pending as select unnest(array['bad', 'good']) as key`);
  const record = async (_: unknown, key: string) => (key === 'bad' ? Promise.reject(new Error('disk full')) : undefined);
  const migration = { description: '', selectKeys: 'table pending', record, clear: 'delete from pending where key = any($1)' };
  await expect(recordKeys(system.services, migration, ['bad', 'good'])).rejects.toThrow('disk full');
  expect(await sql(migration.selectKeys)).toEqual([{ key: 'bad' }]);
  await sql('drop table pending');
});

test('new and migrated settings survive the loss of the database, including those of a suspended user', async () => {
  const users = [await newUser('fay'), await legacyUser('gus')] as const;
  await system.runOperation({ job: 'suspend-user', arguments: { handle: 'gus' } }, quietOperation);
  await migrate();
  await system.stop();
  await loseDatabase(data);
  system = await startWholeSystem({ secondGateway: true, data });
  await system.caughtUp();
  await system.runOperation({ job: 'restore-user', arguments: { handle: 'gus' } }, quietOperation);
  const [url] = system.urls;
  for (const { handle, settings } of users) {
    const token = await tokenOf(url, handle);
    await expect.poll(() => settingsOf({ token }), patient).toEqual(settings);
  }

  const fay = userClient(url, 'fay', await tokenOf(url, 'fay'));
  const retry = 'mutation { launchTracker(input: { track: ["moth", "two words"], commandId: "moth" }) { tracker { id amount } } }';
  await fay.post('a moth', { visibility: 'PUBLIC' });
  await expect
    .poll(() => gql(url, retry, {}, fay.token), patient)
    .toEqual({ launchTracker: { tracker: { id: users[0].trackerId, amount: 1 } } });
});
