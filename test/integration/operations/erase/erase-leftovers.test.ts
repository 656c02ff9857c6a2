import { mkdir, readdir, rm, utimes, writeFile } from 'node:fs/promises';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { readConfig } from '../../../../src/config/config.ts';
import { listImageIds, openStorage } from '../../../../src/media/storage.ts';
import { sweep } from '../../../../src/network/instance/media/sweeper.ts';
import { pauseSweeper } from '../../../../src/network/instance/media/uploads.ts';
import { live } from '../../../../src/network/model/sql/live-schema.ts';
import type { Node } from '../../../../src/node/node.ts';
import { eraseLeftovers } from '../../../../src/operations/erase/cleanup/erase-leftovers.ts';
import { planErasure } from '../../../../src/operations/erase/planning/plan-erasure.ts';
import { readCommits } from '../../../../src/operations/log-copy/read-commits.ts';
import { systemClock } from '../../../../src/platform/clock.ts';
import { userIdOf, parseAccountKey } from '../../../../src/events/ids.ts';
import { fullSpeed } from '../../../../src/platform/throttle.ts';
import { tempDir } from '../../../support/temp-dir.ts';
import { formOf, sample, upload } from '../../../support/images.ts';
import { s3Missing, startS3Server } from '../../../support/s3-server.ts';
import { signUp, type UserClient } from '../../../support/user-client.ts';
import { startWholeSystem, type WholeSystem } from '../../../support/whole-system.ts';

let system: WholeSystem;
let ada: UserClient;
const operation = { signal: new AbortController().signal, report: () => undefined };
const sql = (text: string) => system.node.readSide!.database.query({ text });
const isStored = async (id: string, store = system.node.media!): Promise<boolean> =>
  (await listImageIds(store, systemClock, operation.signal)).has(id);
const altTextOf = (id: string) => sql(`select picture::json->>'description' as text from starling.uploads where id = '${id}'`);

beforeAll(async () => {
  system = await startWholeSystem();
  [ada] = await signUp(system.urls[0], 'ada');
  await pauseSweeper(system.node.readSide!.database);
});
afterAll(() => system.stop());

async function postAndDelete(id?: string): Promise<string> {
  id ??= (await upload(system.urls[0], ada.token!, formOf(sample('location.jpg'), { description: 'Former' }))).id;
  const post = await ada.post('', { media: [{ id }] });
  expect(await ada.act('deletePost', `id: "${post.id}"`)).toBeUndefined();
  return id;
}

/** Runs `whileWaiting` in place of the wait for commands that have claimed an image. */
async function erase({ whileWaiting, ...overrides }: Partial<Node> & { whileWaiting?: () => Promise<unknown> } = {}) {
  await system.caughtUp();
  const { log } = system.node;
  const scope = { cutoff: (await log.tail())!.position.commit, deletedBy: Date.now(), now: Date.now() };
  const plan = await planErasure(log, scope, { operation });
  for await (const batch of readCommits(log, 'start', scope.cutoff, operation.signal)) for (const commit of batch) plan.redact(commit);
  const clock = { ...systemClock, sleep: async () => void (await whileWaiting?.()) };
  return eraseLeftovers({ ...system.node, clock, throttle: fullSpeed, ...overrides }, plan, scope, operation);
}

test('deletes images while the sweeper is paused, even without their rows, and keeps a draft', async () => {
  const ids = [await postAndDelete(), await postAndDelete(), (await upload(system.urls[0], ada.token!)).id];
  await sql(`delete from starling.uploads where id = '${ids[1]}'`);
  expect(await erase()).toEqual({ images: 2, remains: [] });
  expect(await Promise.all(ids.map((id) => isStored(id)))).toEqual([false, false, true]);
  expect(await altTextOf(ids[0]!)).toEqual([]);
  expect(await erase()).toEqual({ images: 0, remains: [] });
});

test('keeps an image that is posted again during the run, without its former alt text', async () => {
  const id = await postAndDelete();
  await erase({ whileWaiting: () => ada.post('', { media: [{ id, description: 'Current' }] }) });
  expect(await isStored(id)).toBe(true);
  expect(await altTextOf(id)).toEqual([{ text: 'Current' }]);
});

test('leaves an image to the next run if it is posted and deleted again after the cutoff', async () => {
  const id = await postAndDelete();
  expect(await erase({ whileWaiting: () => postAndDelete(id) })).toEqual({ images: 0, remains: [] });
  expect(await erase()).toEqual({ images: 1, remains: [] });
});

test('keeps an image that a command in progress has claimed', async () => {
  const id = await postAndDelete();
  const claim = () => system.services.images.uploads.claim(userIdOf(parseAccountKey('ada')!, system.node.log.namespace), id);
  expect(await erase({ whileWaiting: claim })).toEqual({ images: 0, remains: [expect.stringContaining('reattaching 1 deleted image')] });
  expect(await erase()).toEqual({ images: 1, remains: [] });
});

test.for(['no', 'the wrong'])('a node with %s media store erases the alt text, and leaves the files to a gateway', async (kind) => {
  const id = await postAndDelete();
  const media = kind === 'no' ? undefined : (await openStorage({ folder: await tempDir('media') }, systemClock)).address;
  expect(await erase({ media })).toEqual({ images: 0, remains: [expect.stringContaining('STARLING_MEDIA')] });
  expect(await altTextOf(id)).toEqual([{ text: null }]);
  await sweep({ ...system.node, ...system.node.readSide!, images: system.services.images });
  expect(await isStored(id)).toBe(false);
});

test('deletes images from S3', async ({ skip }) => {
  if (s3Missing) skip(s3Missing);
  const server = await startS3Server();
  onTestFinished(() => server.remove());
  const { media } = readConfig({}, { STARLING_MEDIA: await server.createBucket() }, false);
  const { store } = await openStorage(media!, systemClock, operation);
  const id = await postAndDelete();
  for (const key of [`${id}.original`, `${id}.small`] as const)
    await store.put(key, system.node.directory.inside(`media/files/${id.slice(0, 2)}/${key}`));
  expect(await erase({ media })).toEqual({ images: 1, remains: [] });
  expect(await isStored(id, media)).toBe(false);
});

test("drops stale read models, but neither a running extension's nor another application's schema", async () => {
  const running = 'ext_app_v2_0123abcd';
  const schemas = [`${live}_old`, `${live}_shadow`, 'network4', 'network4_old', 'ext_app_v1_0123abcd', `${running}_old`, running];
  for (const schema of schemas)
    await sql(
      `create schema ${schema}; insert into starling.checkpoints select '${schema}', log_id, 2, 0 from starling.checkpoints limit 1`,
    );
  await sql(`create schema network; insert into starling.leases values ('${running}', 'other', 'infinity', false)`);
  onTestFinished(async () => void (await sql(`delete from starling.leases where node_id = 'other'`)));
  expect((await erase()).remains).toEqual([expect.stringContaining('extension "app" (version 2)')]);
  const left = await sql(`select nspname as name from pg_namespace where nspname ~ '^(network|ext_)' order by 1`);
  expect(left).toEqual([{ name: running }, { name: 'network' }, { name: live }]);
});

test("removes abandoned temporary files, and only names the operator's copies", async () => {
  const { inside, path } = system.node.directory;
  for (const name of ['media/incoming/starling-upload-1', 'postgres/cluster.old']) await mkdir(inside(name));
  await utimes(inside('media/incoming/starling-upload-1'), 0, 0);
  for (const name of ['ada.zip', 'copied-tables.ndjson.new']) await writeFile(inside(name), '');
  const copies = ['ada.zip', 'postgres/cluster.old'].map(inside);
  expect((await erase()).remains).toEqual([expect.stringContaining(copies.join(', '))]);
  expect(await readdir(inside('media/incoming'))).toEqual([]);
  expect(await readdir(path)).not.toContain('copied-tables.ndjson.new');
  for (const copy of copies) await rm(copy, { recursive: true });
});

test('names the files of an upload that was never posted and has lost its row', async () => {
  const { id } = await upload(system.urls[0], ada.token!);
  await sql(`delete from starling.uploads where id = '${id}'`);
  expect((await erase()).remains).toContainEqual(expect.stringContaining('files with no known owner'));
});
