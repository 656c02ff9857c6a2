import { rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { StatusReport } from '../../src/operations/status/node-status.ts';
import { verifySystem } from '../../src/operations/verify/verify-system.ts';
import { postgresFolder } from '../../src/platform/disk/data-directory.ts';
import { closeRegistration } from '../../src/gateway/sessions/operator-locks.ts';
import { silentLogger, type Logger } from '../../src/platform/logger.ts';
import { createFreshData } from '../support/fresh-data.ts';
import { gql, register } from '../support/graphql-client.ts';
import { appAt } from '../support/mastodon-app.ts';
import { userClient } from '../support/user-client.ts';
import { postImages, upload } from '../support/images.ts';
import { createTempDir, type TempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';
import { readAll } from '../support/whole-log.ts';
import { startWholeSystem, type WholeSystem } from '../support/whole-system.ts';

// A site is upgraded, and then loses its database. Ada chooses her default visibility in this version. The choices of Ben and Cyd and the
// registration mode are rows, as the previous version wrote them.

const quiet = { signal: new AbortController().signal, report: () => undefined };
let folder: TempDir;
let system: WholeSystem;
let postedId: string;
let warningsBeforeLoss: readonly string[];
const logged: string[] = [];
const logger: Logger = Object.assign(silentLogger.child({}), { warn: (_: object, message: string) => void logged.push(message) });

const sql = (text: string) => system.node.readSide!.database.query({ text });
const status = () => system.runOperation({ job: 'status', arguments: {} }, quiet) as Promise<StatusReport>;
const logIn = async (handle: string): Promise<string> =>
  (await gql(system.urls[0], `mutation { login(input: { handle: "${handle}", password: "correct horse battery" }) { token } }`)).login
    .token;

async function inviteGuestAndAnnounce(url: string): Promise<void> {
  const password = 'correct horse battery';
  await system.runOperation({ job: 'create-user', arguments: { handle: 'host', password } }, quiet);
  const { invite, announce } = await gql(
    url,
    'mutation { invite: createInvitation(input: {}) { invitation { code } } announce: publishAnnouncement(input: { text: "Hi" }) { id } }',
    {},
    await logIn('host'),
  );
  await userClient(url, 'guest').act('register', `handle: "guest" password: "${password}" invitation: "${invite.invitation.code}"`);
  await userClient(url, 'guest', await logIn('guest')).act('dismissAnnouncement', `id: "${announce.id}"`);
}

beforeAll(async () => {
  folder = await createTempDir('loss');
  const data = await createFreshData(join(folder.path, 'data'));
  system = await startWholeSystem({ data, operators: 'host' });
  const [url] = system.urls;
  await inviteGuestAndAnnounce(url);
  const { token } = await register(url, 'ada');
  for (const privacy of ['private', 'unlisted']) await appAt(url, token).patch('accounts/update_credentials', { source: { privacy } });
  postedId = (await upload(url, token)).id;
  await postImages(url, token, [{ id: postedId }]);
  const { post } = await postImages(url, token, [{ id: (await upload(url, token)).id }]);
  await userClient(url, 'ada', token).act('deletePost', `id: "${post.id}"`);
  for (const handle of ['ben', 'cyd'])
    await sql(`insert into starling.app_notes values ('${(await register(url, handle)).userId}', 'posting', 'privacy', '"private"')`);
  await system.runOperation({ job: 'suspend-user', arguments: { handle: 'cyd' } }, quiet);
  await closeRegistration(system.node.readSide!.database, 1);
  await sql(`drop table if exists starling.state_origin; delete from starling.additions where name like 'origin%'`);
  await system.stop();

  system = await startWholeSystem({ data });
  await eventually(async () => {
    const choices = (await readAll(system.node.log)).filter(({ events }) => events[0].type === 'DefaultVisibilityChosen');
    return new Set(choices.map(({ stream }) => stream)).size === 3;
  }, 'the rows are migrated');
  warningsBeforeLoss = (await status()).warnings;
  await system.stop();

  await rm(join(data, postgresFolder), { recursive: true });
  await rename(join(await createFreshData(join(folder.path, 'empty')), postgresFolder), join(data, postgresFolder));
  system = await startWholeSystem({ data, logger });
  await system.runOperation({ job: 'restore-user', arguments: { handle: 'cyd' } }, quiet);
});

afterAll(async () => {
  await system.stop();
  await folder.remove();
});

test('registration still needs an invitation, even while the cached row is missing', async () => {
  expect(await gql(system.urls[0], '{ about { joining } }')).toEqual({
    about: { joining: 'INVITED' },
  });
  await sql('delete from starling.log_in_attempts');
  await expect(register(system.urls[0], 'stranger')).rejects.toThrow(/invitation|registration-closed/);
});

test.each([
  ['ada', 'unlisted'],
  ['ben', 'private'],
  ['cyd', 'private'],
])('a post by %s is still %s by default', async (handle, visibility) => {
  expect(await appAt(system.urls[0], await logIn(handle)).post('statuses', { status: 'hello' })).toMatchObject({ visibility });
});

test('images are counted and verified, including those that await deletion', async () => {
  await expect.poll(() => sql('select from starling.uploads where bytes > 0')).toHaveLength(2);
  expect((await status()).pictures?.stored?.count).toBe(2);
  const { log, readSide, media } = system.node;
  const { faults, looked } = await verifySystem({ log, database: readSide!.database }, { sample: { users: 3, seed: 1 }, media }, quiet);
  expect(faults.flatMap(({ examples }) => examples)).toEqual([]);
  expect(looked.pictures).toEqual({ 'in use': 1, stored: 2, 'files compared with their SHA-256': 4 });
});

test('a posted image can be attached again', async () => {
  expect((await postImages(system.urls[0], await logIn('ada'), [{ id: postedId }])).userErrors).toEqual([]);
});

test('the loss is logged, and status shows it for a week', async () => {
  const warning = expect.stringMatching(
    /tables outside the event log were lost.*settings are rebuilt.*log in again.*migration.*complete, current export/,
  );
  expect(warningsBeforeLoss).not.toContainEqual(warning);
  expect(logged).toContainEqual(warning);
  expect((await status()).warnings).toContainEqual(warning);
  await sql(`update starling.state_origin set lost_at = lost_at - interval '7 days'`);
  expect((await status()).warnings).not.toContainEqual(warning);
});

test('a member keeps their inviter and their dismissed announcements', async () => {
  const query = '{ suggestions(first: 1) { source user { handle } } announcements { text viewerDismissed } }';
  expect(await gql(system.urls[0], query, {}, await logIn('guest'))).toEqual({
    suggestions: [{ source: 'INVITER', user: { handle: 'host' } }],
    announcements: [{ text: 'Hi', viewerDismissed: true }],
  });
});
