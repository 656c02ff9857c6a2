import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { createNetworkContext } from '../../../../src/api/context.ts';
import { userIdOf } from '../../../../src/events/ids.ts';
import type { Session } from '../../../../src/gateway/sessions/sessions.ts';
import { createRecord, deleteRecord } from '../../../../src/network/content/records/service.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import type { Result } from '../../../../src/network/model/result.ts';
import type { AccountKey } from '../../../../src/platform/handle.ts';
import { quiet } from '../../../support/archives.ts';
import { tempDir } from '../../../support/temp-dir.ts';
import { signUp, type UserClient } from '../../../support/user-client.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';
import { readZip } from '../../../support/zip.ts';

// Backup, restore and erasure are covered by test/network/data-lifecycle.slow.test.ts.

const perHour = 12;
let system: WholeSystem;
let owner: UserClient, author: UserClient;
let owners = 0;

beforeAll(async () => {
  system = await startWholeSystem({ secondGateway: true, rates: `commands=${perHour}` });
  [author] = await signUp(system.urls[0], 'author');
});
afterAll(() => system.stop());
beforeEach(async () => void ([owner] = await signUp(system.urls[0], `owner${(owners += 1)}`)));

function contextOf({ handle }: UserClient) {
  const session = { userId: userIdOf(handle as AccountKey, system.services.namespace) } as Session;
  return createNetworkContext(system.services, session, { address: '127.0.0.1', publicUrl: system.urls[1] });
}

const create = (input?: object, user = owner) => createRecord(contextOf(user), { collection: 'kudos', key: 'a', ...input });
const remove = (input?: object, user = owner) => deleteRecord(contextOf(user), { collection: 'kudos', key: 'a', ...input });
const codeOf = (result: Result) => (result.ok ? 'ok' : result.error.code);

async function storedRecords() {
  await system.caughtUp();
  return system.services.database.query({
    text: `select key from ${live}.records where user_id = $1`,
    values: [contextOf(owner).viewerId],
  });
}

test('accepts one of ten concurrent creations', async () => {
  const results = await Promise.all(Array.from({ length: 10 }, () => create()));
  expect(results.map(codeOf).toSorted()).toEqual(['ok', ...Array(9).fill('record-exists')]);
  expect(await storedRecords()).toHaveLength(1);
});

test('keeps users, collections and keys apart', async () => {
  const results = [await create(), await create({ key: 'A' }), await create({ collection: 'races' }), await create({}, author)];
  expect(results.map(codeOf)).toEqual(['ok', 'ok', 'ok', 'ok']);
  await remove({}, author);
  expect(await storedRecords()).toHaveLength(3);
});

test('frees a key on deletion, and does not repeat a retried deletion', { tags: 'journey' }, async () => {
  expect(codeOf(await remove())).toBe('ok');
  await create();
  const deleted = await remove({ commandId: 'delete' });
  expect(codeOf(await create())).toBe('ok');
  expect(await remove({ commandId: 'delete' })).toEqual(deleted);
  expect(await storedRecords()).toHaveLength(1);
});

test('can retry and delete a record after its post is deleted', async () => {
  const input = { postId: (await author.post('run')).id, commandId: 'create' };
  const created = await create({ ...input, data: { a: 1, b: 2 } });
  await author.act('deletePost', `id: "${input.postId}"`);
  await system.caughtUp();
  expect(await create({ ...input, data: { b: 2, a: 1 } })).toEqual(created);
  expect(codeOf(await create({ ...input, data: { a: 2 } }))).toBe('command-id-reused');
  await remove();
  expect(await storedRecords()).toEqual([]);
});

test('refers only to a post that the owner can see', async () => {
  const [open, closed] = [await author.post('open'), await author.post('closed', { visibility: 'FOLLOWERS' })];
  for (const postId of [closed.id, '', 7]) expect(codeOf(await create({ postId }))).toBe('post-not-found');
  await author.act('block', `handle: "${owner.handle}"`);
  await system.caughtUp();
  expect(await create({ postId: open.id })).toMatchObject({ error: { code: 'post-not-found', field: ['postId'] } });
});

test('names the invalid field', async () => {
  for (const key of ['', 7, undefined, '\0', 'é'.repeat(257)]) await expect(create({ key })).rejects.toThrow('"key" must');
  for (const collection of ['', 'a/b', 'a'.repeat(65)]) await expect(remove({ collection })).rejects.toThrow('"collection" must');
  await expect(create({ data: { a: 'a'.repeat(5_000) } })).rejects.toThrow('"data" can have at most');
});

test('limits the rate of creations, but not of deletions', async () => {
  for (let index = 0; index < perHour; index += 1) await create({ key: String(index) });
  await expect(create()).rejects.toMatchObject({ extensions: { code: 'RATE_LIMITED' } });
  await remove({ key: '0' });
  expect(await storedRecords()).toHaveLength(perHour - 1);
});

test('keeps the hydration cache', async () => {
  async function currentCache() {
    await system.caughtUp();
    const { loaders } = contextOf(owner);
    await system.services.hydration.attachCache(loaders);
    return loaders.cache;
  }
  await expect.poll(currentCache).toBeDefined();
  const before = await currentCache();
  await create();
  await remove();
  await expect.poll(async () => (await currentCache()) === before).toBe(true);
});

test('exports records, rejects a suspended owner, and deletes records with the account', async () => {
  const [{ handle }, file] = [owner, join(await tempDir('records'), 'export.zip')];
  await create({ data: { emoji: '👏' } });
  await system.caughtUp();
  await system.runOperation({ job: 'export-user', arguments: { handle, file } }, quiet);
  expect(JSON.parse(readZip(file, 'records.ndjson'))).toMatchObject({ collection: 'kudos', key: 'a', data: { emoji: '👏' } });
  await system.runOperation({ job: 'suspend-user', arguments: { handle } }, quiet);
  expect(codeOf(await create({ key: 'b' }))).toBe('account-suspended');
  await system.runOperation({ job: 'delete-user', arguments: { handle } }, quiet);
  expect(await storedRecords()).toEqual([]);
});
