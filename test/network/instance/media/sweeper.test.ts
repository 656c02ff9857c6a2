import { mkdir, utimes, writeFile } from 'node:fs/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { UserId } from '../../../../src/events/ids.ts';
import { startSweeper, sweep } from '../../../../src/network/instance/media/sweeper.ts';
import { download, formOf, sample } from '../../../support/pictures.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startPictureSystem } from './system.ts';
import type { Person, PictureSystem } from './system.ts';
import { loadSavedSessions } from '../../../../src/operations/backup/saved-sessions.ts';
import { openDataDirectory } from '../../../../src/platform/disk/data-directory.ts';
import { live } from '../../../../src/network/model/live-schema.ts';
import { tempDir } from '../../../support/temp-dir.ts';

let system: PictureSystem;
let ada: Person;
beforeAll(async () => {
  system = await startPictureSystem();
  ada = await system.person('ada');
});
afterAll(() => system.stop());

const sql = (text: string) => system.database.query({ text });
const passHours = (hours: number) => sql(`update starling.uploads set lease_ends = lease_ends - interval '${hours} hours'`);
const filesOf = async (id: string) => (await system.filesIn('files')).filter((name) => name.includes(id)).length;
const claim = (id: string) => system.services.images.uploads.claim(ada.id as UserId, id);
async function sweepAfter(...hours: number[]): Promise<void> {
  for (const each of hours) await passHours(each).then(() => sweep(system.services));
}

test('an unused upload goes after a day, by itself, and so does what a killed gateway left', async () => {
  const { id } = await ada.upload();
  await sweepAfter(23);
  expect(await filesOf(id)).toBe(2);
  await passHours(1);
  for (const name of ['old', 'new']) await mkdir(`${system.folder}/incoming/starling-upload-${name}`);
  await utimes(`${system.folder}/incoming/starling-upload-old`, 0, 0);
  const sweepers = [startSweeper(system.services, {}), startSweeper(system.services, {})];
  await system.clock.advance(60_000);
  await eventually(async () => (await filesOf(id)) === 0, 'the files go');
  await Promise.all(sweepers.map((sweeper) => sweeper.stop()));
  expect(await sql('select from starling.uploads')).toEqual([]);
  expect(await system.filesIn('incoming')).toEqual(['starling-upload-new']);
});

test.each([false, true])('a picture stays until a day after its last post (uploads lost: %s)', async (isLost) => {
  const { id } = await ada.upload();
  const posts = [await ada.post([{ id }]), await ada.post([{ id }])];
  if (isLost) await sql('delete from starling.uploads');
  for (const { post } of posts) {
    await sweepAfter(25, 25);
    expect((await download(post.media[0].url)).status).toBe(200);
    await ada.mutate(`deletePost(input: { id: "${post.id}" }) { position }`);
  }
  await sweepAfter(0, 23);
  expect(await filesOf(id)).toBe(2);
  await sweepAfter(1);
  expect(await filesOf(id)).toBe(0);
});

test('faces and pictures go with their account', async () => {
  const eve = await system.person('eve');
  const [face, posted] = [await eve.upload(formOf(sample('photo.avif'), { purpose: 'avatar' })), await eve.upload()];
  const files = async () => sweepAfter(25, 25).then(async () => (await filesOf(face.id)) + (await filesOf(posted.id)));
  await eve.post([{ id: posted.id }]);
  await eve.mutate(`updateProfile(input: { avatar: "${face.id}" }) { position }`);
  expect(await files()).toBe(4);
  await eve.mutate('deleteAccount(input: { password: "correct horse" }) { position }');
  await eventually(async () => (await files()) === 0, 'they go');
});

test('the pictures of a deleted post stay while a report of it is open, and are not served', async () => {
  const [{ id }, bob] = [await ada.upload(), await system.person('bob')];
  const { post } = await ada.post([{ id }]);
  await bob.mutate(`report(input: { postId: "${post.id}", reason: "look" }) { commandId }`);
  await ada.mutate(`deletePost(input: { id: "${post.id}" }) { position }`);
  await sweepAfter(25, 25);
  expect([await filesOf(id), (await download(post.media[0].url)).status]).toEqual([2, 404]);
  await sql(`update ${live}.reports set closed_at = 1`);
  await sweepAfter(0, 25);
  expect(await filesOf(id)).toBe(0);
});

test('nothing goes for a week after a restore', async () => {
  const { id } = await ada.upload();
  const directory = await openDataDirectory(await tempDir('restored'));
  await writeFile(directory.inside('sessions.ndjson'), '');
  for (const [hours, files] of [
    [167, 2],
    [1, 0],
  ]) {
    // As each start does; only the first finds the file.
    await loadSavedSessions(directory, system.database, system.services.logger);
    await sql(`update starling.sweeper_rests set until = until - interval '${hours} hours'`);
    await sweepAfter(25);
    expect(await filesOf(id)).toBe(files);
  }
  await directory.release();
});

test('a claim renews the lease, but not of what is marked', async () => {
  const { id } = await ada.upload();
  await passHours(25);
  await claim(id);
  await sweepAfter(0);
  expect(await filesOf(id)).toBe(2);
  await system.services.images.uploads.discard(id);
  expect(await claim(id)).toBeUndefined();
});

test('a claim wins that is committed while the sweeper marks', async () => {
  const { id } = await ada.upload();
  await passHours(25);
  let sweeping: Promise<void> | undefined;
  await system.database.transaction({}, async (session) => {
    await session.query({ text: `update starling.uploads set lease_ends = now() + interval '1 day' where id = '${id}'` });
    sweeping = sweep(system.services);
    const waiting = `select from pg_stat_activity where wait_event_type = 'Lock' and datname = current_database()`;
    await eventually(async () => (await sql(waiting)).length, 'the sweeper waits for the row');
  });
  await sweeping;
  expect(await filesOf(id)).toBe(2);
});

test('a lease that ends during a sweep is left for the next', async () => {
  const { id } = await ada.upload();
  const waitFor = () => sql(`update starling.uploads set lease_ends = now() where id = '${id}'`).then(() => true);
  await sweep({ ...system.services, caughtUp: { waitFor } });
  expect(await filesOf(id)).toBe(2);
});

test('very many pictures of unknown posts are spared until the operator agrees; others go meanwhile', async () => {
  const [{ id }, unused] = [await ada.upload(), await ada.upload()];
  await claim(id);
  await sql(`insert into starling.uploads select md5(n::text), '${ada.id}', 'post', 'claimed', now() from generate_series(1, 100) n`);
  await sweepAfter(25);
  expect([await filesOf(id), await filesOf(unused.id)]).toEqual([2, 0]);
  expect(await system.services.metrics.text()).toContain('starling_media_spared 101');
  await sweep(system.services, { sweepMax: 101 });
  expect(await filesOf(id)).toBe(0);
});

// The last one: the projections stay stopped.
test('nothing goes while the read model is behind, whatever the node believes', async () => {
  const { id } = await ada.upload();
  await system.stopProjections();
  await system.gql(`mutation { createPost(input: { text: "", media: [{ id: "${id}" }] }) { position } }`, {}, ada.token);
  await passHours(25);
  await sweep({ ...system.services, caughtUp: { waitFor: async () => true } });
  expect(await filesOf(id)).toBe(2);
});
