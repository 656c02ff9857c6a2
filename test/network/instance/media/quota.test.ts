import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import type { UserId } from '../../../../src/events/ids.ts';
import { recountStorage } from '../../../../src/network/instance/media/quota.ts';
import { rebuildUploadsJob } from '../../../../src/network/instance/media/rebuild-uploads.ts';
import { sweep } from '../../../../src/network/instance/media/sweeper.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import { gql } from '../../../support/graphql-client.ts';
import { startMediaSystem, type MediaSystem, type MediaUser } from './system.ts';

const quota = 1_000_000;
let system: MediaSystem;
beforeAll(async () => void (system = await startMediaSystem({ storageQuotaMb: 1 })));
afterAll(() => system.stop());

const sql = (text: string, ...values: unknown[]) => system.database.query({ text, values });
const usedBy = async ({ token }: MediaUser): Promise<number> =>
  (await gql(system.url, '{ storageUse { bytes } }', {}, token)).storageUse.bytes;

async function postImage(user: MediaUser, bytes?: number) {
  const { id } = await user.upload();
  if (bytes) await sql('update starling.uploads set bytes = $2 where id = $1', id, bytes).then(() => recountStorage(system.database));
  const { post } = await user.post([{ id }]);
  await system.caughtUp();
  return { id, remove: () => user.mutate(`deletePost(input: { id: "${post.id}" }) { position }`) };
}

test('concurrent uploads fill the quota exactly, and the others are told what to do', async () => {
  const ada = await system.createUser('ada');
  await ada.upload();
  const size = await usedBy(ada);
  await postImage(ada, quota - 3 * size - 1);
  const results = await Promise.all(Array.from({ length: 5 }, () => ada.upload()));
  expect(results.map(({ status }) => status).toSorted((a, b) => a - b)).toEqual([200, 200, 422, 422, 422]);
  expect(results.find(({ error }) => error)!.error).toMatchObject({
    code: 'media-quota-exceeded',
    message: expect.stringMatching(/1 MB.*Delete/),
  });

  const { uploads } = system.services.images;
  const files = { original: { bytes: 10, sha256: '' }, small: { bytes: 0, sha256: '' } };
  const add = (_: unknown, index: number) => uploads.add(`racing-${index}`, ada.id as UserId, 'post', files, undefined, quota + 30);
  expect((await Promise.all(Array.from({ length: 20 }, add))).filter(Boolean)).toHaveLength(3);
  await sql(`delete from starling.uploads where id like 'racing-%'`);
});

test('a deletion makes room at once, and its file cannot be reused beyond the quota', async () => {
  const ben = await system.createUser('ben');
  const large = await postImage(ben, quota);
  expect((await ben.upload()).status).toBe(422);
  await large.remove();
  expect(await usedBy(ben)).toBe(0);
  const { id } = await ben.upload();
  await expect(ben.post([{ id: large.id }])).rejects.toThrow('does not fit');
  await system.services.images.uploads.discardUnclaimed(ben.id as UserId, id);
  expect(await usedBy(ben)).toBeLessThan(quota / 10);

  for (let day = 0; day < 2; day++) {
    await sql(`update starling.uploads set lease_ends = now() - interval '1 hour' where owner = $1`, ben.id);
    await sweep(system.services);
  }
  expect(await sql('select bytes::integer from starling.storage_use where owner = $1', ben.id)).toEqual([{ bytes: 0 }]);
});

test('deleted files that are still stored cannot exceed a second quota', async () => {
  const cy = await system.createUser('cyril');
  for (let round = 0; round < 2; round++) await (await postImage(cy, quota)).remove();
  expect((await cy.upload()).status).toBe(422);
});

test('measuring reads no more with thousands of files', async () => {
  const eve = await system.createUser('eve');
  await (await postImage(eve)).remove();
  await sql(
    `insert into starling.uploads (id, owner, purpose, state, bytes) select md5(n::text), $1, 'post', 'claimed', 1 from generate_series(1, 5000) n`,
    eve.id,
  );
  await sql(
    `insert into ${live}.picture_uses (id, place, owner, shown_by, purpose, open) select id, 0, owner, owner, 'post', true from starling.uploads where bytes = 1`,
  );
  await sql(`analyze starling.uploads, ${live}.picture_uses`);
  const query = vi.spyOn(system.database, 'query');
  await usedBy(eve);
  const [{ text, values = [] }] = query.mock.calls.find(([{ name }]) => name === 'storage-use')!;
  query.mockRestore();
  const plan = JSON.stringify(await sql(`explain (analyze, format json) ${text}`, ...values));
  expect(plan).not.toMatch(/"(Actual Rows|Rows Removed by Filter)":\d{3}/);
});

test('the total is rebuilt from the files after the loss of the tables, and is private', async () => {
  const dora = await system.createUser('dora');
  await postImage(dora);
  const before = await usedBy(dora);
  await sql('truncate starling.uploads, starling.storage_use');
  await rebuildUploadsJob(system.services, system.services.images.storage!.store).run(new AbortController().signal);
  expect([before > 0, await usedBy(dora)]).toEqual([true, before]);
});
