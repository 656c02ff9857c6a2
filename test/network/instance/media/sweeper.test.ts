import { mkdir, utimes, writeFile } from 'node:fs/promises';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { UserId } from '../../../../src/events/ids.ts';
import { sweeperJob, sweep } from '../../../../src/network/instance/media/sweeper.ts';
import { download, formOf, sample } from '../../../support/images.ts';
import { eventually } from '../../../support/wait-for.ts';
import { startMediaSystem, type MediaUser, type MediaSystem } from './system.ts';
import { loadSavedSessions } from '../../../../src/operations/backup/saved-sessions.ts';
import { openDataDirectory } from '../../../../src/platform/disk/data-directory.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import { tempDir } from '../../../support/temp-dir.ts';
import { startJob } from '../../../support/run-job.ts';

let system: MediaSystem;
let ada: MediaUser;
beforeAll(async () => {
  system = await startMediaSystem();
  ada = await system.createUser('ada');
});
afterAll(() => system.stop());

const sql = (text: string) => system.database.query({ text });
const passHours = (hours: number) => sql(`update starling.uploads set lease_ends = lease_ends - interval '${hours} hours'`);
const filesOf = async (id: string) => (await system.filesIn('files')).filter((name) => name.includes(id)).length;
const claim = (id: string) => system.services.images.uploads.claim(ada.id as UserId, id);
async function sweepAfter(...hours: number[]): Promise<void> {
  for (const each of hours) await passHours(each).then(() => sweep(system.services));
}

test('deletes an unused upload after a day, along with the temporary files of a killed gateway', async () => {
  const { id } = await ada.upload();
  await sweepAfter(23);
  expect(await filesOf(id)).toBe(2);
  await passHours(1);
  for (const name of ['old', 'new']) await mkdir(`${system.folder}/incoming/starling-upload-${name}`);
  await utimes(`${system.folder}/incoming/starling-upload-old`, 0, 0);
  const sweepers = [1, 2].map(() => startJob(sweeperJob(system.services, {}), system.clock));
  await system.clock.advance(60_000);
  await eventually(async () => (await filesOf(id)) === 0, 'the files are deleted');
  await Promise.all(sweepers.map((stop) => stop()));
  expect(await sql('select from starling.uploads')).toEqual([]);
  expect(await system.filesIn('incoming')).toEqual(['starling-upload-new']);
});

test.each([false, true])('keeps an image until a day after its last post is deleted (upload rows lost: %s)', async (isLost) => {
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

test('deletes the avatar and post images of a deleted account', async () => {
  const eve = await system.createUser('eve');
  const [avatar, posted] = [await eve.upload(formOf(sample('photo.avif'), { purpose: 'avatar' })), await eve.upload()];
  const files = async () => sweepAfter(25, 25).then(async () => (await filesOf(avatar.id)) + (await filesOf(posted.id)));
  await eve.post([{ id: posted.id }]);
  await eve.mutate(`updateProfile(input: { avatar: "${avatar.id}" }) { position }`);
  expect(await files()).toBe(4);
  await eve.mutate('deleteAccount(input: { password: "correct horse" }) { position }');
  await eventually(async () => (await files()) === 0, 'the files are deleted');
});

test('keeps the images of a deleted post while a report about it is open, without serving them', async () => {
  const [{ id }, bob] = [await ada.upload(), await system.createUser('bob')];
  const { post } = await ada.post([{ id }]);
  await bob.mutate(`report(input: { postId: "${post.id}", reason: "look" }) { commandId }`);
  await ada.mutate(`deletePost(input: { id: "${post.id}" }) { position }`);
  await sweepAfter(25, 25);
  expect([await filesOf(id), (await download(post.media[0].url)).status]).toEqual([2, 404]);
  await sql(`update ${live}.reports set closed_at = 1`);
  await sweepAfter(0, 25);
  expect(await filesOf(id)).toBe(0);
});

test('deletes nothing for a week after a restore', async () => {
  const { id } = await ada.upload();
  const directory = await openDataDirectory(await tempDir('restored'));
  await writeFile(directory.inside('sessions.ndjson'), '');
  for (const [hours, files] of [
    [167, 2],
    [1, 0],
  ]) {
    // This runs on every start, but only the first run finds the file.
    await loadSavedSessions(directory, system.database, system.services.logger);
    await sql(`update starling.sweeper_rests set until = until - interval '${hours} hours'`);
    await sweepAfter(25);
    expect(await filesOf(id)).toBe(files);
  }
  await directory.release();
});

test('a claim renews the lease, unless the upload is already marked for deletion', async () => {
  const { id } = await ada.upload();
  await passHours(25);
  await claim(id);
  await sweepAfter(0);
  expect(await filesOf(id)).toBe(2);
  await system.services.images.uploads.discard(id);
  expect(await claim(id)).toBeUndefined();
});

test('a claim that commits while the sweeper is marking takes precedence', async () => {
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

test('a lease that expires during a sweep is left for the next sweep', async () => {
  const { id } = await ada.upload();
  const waitFor = () => sql(`update starling.uploads set lease_ends = now() where id = '${id}'`).then(() => true);
  await sweep({ ...system.services, caughtUp: { waitFor } });
  expect(await filesOf(id)).toBe(2);
});

test('a mass deletion of images of unknown posts needs the operator’s consent, but unused uploads are still deleted', async () => {
  const [{ id }, unused] = [await ada.upload(), await ada.upload()];
  await claim(id);
  await sql(`insert into starling.uploads select md5(n::text), '${ada.id}', 'post', 'claimed', now() from generate_series(1, 100) n`);
  await sweepAfter(25);
  expect([await filesOf(id), await filesOf(unused.id)]).toEqual([2, 0]);
  expect(await system.services.metrics.text()).toContain('starling_media_spared 101');
  await sweep(system.services, { sweepMax: 101 });
  expect(await filesOf(id)).toBe(0);
});

// This test must be last, because it leaves the projections stopped.
test('deletes nothing while the read model lags, even if the node reports that it has caught up', async () => {
  const { id } = await ada.upload();
  await system.stopProjections();
  await system.gql(`mutation { createPost(input: { text: "", media: [{ id: "${id}" }] }) { position } }`, {}, ada.token);
  await passHours(25);
  await sweep({ ...system.services, caughtUp: { waitFor: async () => true } });
  expect(await filesOf(id)).toBe(2);
});
