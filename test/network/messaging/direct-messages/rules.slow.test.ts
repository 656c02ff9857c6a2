import { writeFile } from 'node:fs/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { userIdOf } from '../../../../src/events/ids.ts';
import type { AccountKey } from '../../../../src/platform/handle.ts';
import { redactDeleted } from '../../../../src/operations/log-copy/forget.ts';
import { verifySystem } from '../../../../src/operations/verify/verify-system.ts';
import { appAt } from '../../../support/mastodon-app.ts';
import { userClient, signUp, type UserClient } from '../../../support/user-client.ts';
import { download } from '../../../support/images.ts';
import { tempDir } from '../../../support/temp-dir.ts';
import { readAll } from '../../../support/whole-log.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';
import { readZip } from '../../../support/zip.ts';

let system: WholeSystem;
let number = 0;
beforeAll(async () => void (system = await startWholeSystem()));
afterAll(() => system?.stop());

const job = { signal: new AbortController().signal, report: () => undefined };
const threeUsers = () => signUp(system.urls[0], `ann${++number}`, `ben${number}`, `cem${number}`);
const app = ({ token }: UserClient) => appAt(system.urls[0], token);

async function query(user: UserClient, field: string) {
  await system.caughtUp();
  return (await user.ask(`{ it: ${field} }`)).it;
}

const sendDirect = (user: UserClient, status: string, more: object = {}) =>
  app(user).post('statuses', { status, visibility: 'direct', ...more });

async function changeAccount({ handle }: UserClient, type: 'SuspendAccount' | 'RestoreAccount' | 'DeleteAccount'): Promise<void> {
  await system.node.commands.send(userIdOf(handle as AccountKey, system.node.log.namespace), { type, byOperator: true });
  await system.caughtUp();
}

async function exportMessages({ token }: UserClient): Promise<object[]> {
  const path = `${await tempDir('export')}/all.zip`;
  await writeFile(path, (await download(`${system.urls[0]}/export`, { headers: { authorization: `Bearer ${token}` } })).bytes);
  const lines = readZip(path, 'messages.ndjson').trim().split('\n');
  return lines.map((line) => JSON.parse(line));
}

test('a group member never receives what was sent during their suspension', async () => {
  const [ann, ben, cem] = await threeUsers();
  const before = await sendDirect(ann, `@${ben.handle} @${cem.handle} hello`);
  await changeAccount(cem, 'SuspendAccount');
  const secret = await sendDirect(ann, `@${ben.handle} secret`, { in_reply_to_id: before.id });
  await changeAccount(cem, 'RestoreAccount');
  const after = await sendDirect(ben, 'welcome back', { in_reply_to_id: secret.id });
  const { login } = await userClient(system.urls[0], '').ask(
    `mutation { login(input: { handle: "${cem.handle}", password: "correct horse battery" }) { token } }`,
  );
  const restored = userClient(system.urls[0], cem.handle, login.token);
  expect(await app(restored).get('timelines/direct')).toMatchObject([{ id: after.id, in_reply_to_id: null }, { id: before.id }]);
  expect(await query(restored, `message(id: "${secret.id}") { text }`)).toBeNull();
  expect(await app(ben).get('timelines/direct')).toHaveLength(3);
  expect((await exportMessages(ann))[1]).toMatchObject({ to: [ben.handle] });
});

test.for(['SuspendAccount', 'DeleteAccount'] as const)('a group still looks like a group after %s', async (type) => {
  const [ann, ben, cem] = await threeUsers();
  await sendDirect(ann, `@${ben.handle} @${cem.handle} hello`);
  await changeAccount(cem, type);
  const [{ accounts }] = await app(ann).get('conversations');
  expect(accounts).toMatchObject([{ acct: ben.handle }, { display_name: 'Unavailable account' }]);
  expect(JSON.stringify(accounts)).not.toContain(cem.handle);
  const { edges } = await query(ann, 'conversations { edges { node { unavailableCount others { handle } } } }');
  expect(edges).toEqual([{ node: { unavailableCount: 1, others: [{ handle: ben.handle }] } }]);
});

test('a sender cannot hide a delivered message by blocking its recipient', async () => {
  const [ann, ben] = await threeUsers();
  const { id } = await sendDirect(ben, `@${ann.handle} a threat`);
  await ben.act('block', `handle: "${ann.handle}"`);
  const { edges } = await query(ann, 'conversations(requests: true) { edges { node { viewerMayWrite lastMessage { id number } } } }');
  expect(edges).toMatchObject([{ node: { viewerMayWrite: false, lastMessage: { number: id } } }]);
  expect(await ann.act('report', `messageId: "${edges[0].node.lastMessage.id}" reason: "threat"`)).toBeUndefined();
  await ann.act('block', `handle: "${ben.handle}"`);
  expect(await query(ann, `message(id: "${id}") { id }`)).toBeNull();
});

test('a direct reply keeps its content warning, which is erased with the message', async () => {
  const [ann, ben] = await threeUsers();
  const post = await app(ann).post('statuses', { status: 'The butler did it', spoiler_text: 'film' });
  const { id } = await sendDirect(ben, `@${ann.handle} No!`, { in_reply_to_id: post.id, spoiler_text: 're: film' });
  expect(await app(ann).get(`statuses/${id}`)).toMatchObject({ spoiler_text: 're: film', sensitive: true });
  expect(await query(ann, `message(id: "${id}") { contentWarning }`)).toEqual({ contentWarning: 're: film' });
  expect(await exportMessages(ben)).toMatchObject([{ contentWarning: 're: film' }]);
  await app(ben).delete(`statuses/${id}`);
  expect(JSON.stringify(await readAll(await redactDeleted(system.node.log, job, Date.now())))).not.toContain('re: film');
});

test('a direct reply reveals its parent only to readers who may see the parent', async () => {
  const [ann, ben, cem] = await threeUsers();
  const post = await app(ann).post('statuses', { status: `@${ben.handle} hello`, visibility: 'private' });
  const first = await sendDirect(ben, `@${ann.handle} @${cem.handle} one`, { in_reply_to_id: post.id });
  expect(first).toMatchObject({ in_reply_to_id: post.id, in_reply_to_account_id: post.account.id });
  expect(await app(cem).get(`statuses/${first.id}`)).toMatchObject({ in_reply_to_id: null, in_reply_to_account_id: null });
  expect(await sendDirect(ben, `@${ann.handle} @${cem.handle} two`)).toMatchObject({ in_reply_to_id: first.id });
  const third = await sendDirect(ann, 'three', { in_reply_to_id: first.id });
  expect(third).toMatchObject({ in_reply_to_id: first.id, in_reply_to_account_id: first.account.id });
});

test('only the readers of a message can like it', async () => {
  const [ann, ben, cem] = await threeUsers();
  const { id } = await sendDirect(ann, `@${ben.handle} hello`);
  const path = `statuses/${id}`;
  await app(ben).post(`${path}/favourite`);
  expect(await app(ben).post(`${path}/favourite`)).toMatchObject({ favourited: true, favourites_count: 1 });
  expect(await app(ann).get(path)).toMatchObject({ favourited: false, favourites_count: 1 });
  expect(await app(ann).get(`${path}/favourited_by`)).toMatchObject([{ acct: ben.handle }]);
  expect(await app(cem).refusal('POST', `${path}/favourite`)).toMatch(/^404/);
  const message = await query(ann, `message(id: "${id}") { id }`);
  expect(await cem.act('likeMessage', `id: "${message.id}"`)).toBe('message-not-found');
  await app(ben).post(`${path}/unfavourite`);
  expect(await app(ben).get(path)).toMatchObject({ favourited: false, favourites_count: 0 });
  await ben.act('likeMessage', `id: "${message.id}"`);
  await ann.act('block', `handle: "${ben.handle}"`);
  expect(await query(ann, `message(id: "${id}") { likeCount }`)).toEqual({ likeCount: 0 });
});

test('a replay builds the same rows', async () => {
  await system.caughtUp();
  const { log, readSide } = system.node;
  expect(await verifySystem({ log, database: readSide!.database }, { sample: { users: 10, seed: 1 } }, job)).toMatchObject({ sound: true });
  expect(JSON.stringify(await system.runOperation({ job: 'replay', arguments: {} }, job))).not.toMatch(/"outcome":"(?!equal)/);
});
