import { cp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { readConfig } from '../../../src/config/config.ts';
import { storedPath } from '../../../src/media/store/file-store.ts';
import type { MediaKey } from '../../../src/media/store/media-store.ts';
import { storeAt } from '../../../src/media/storage.ts';
import { saveProgress } from '../../../src/network/instance/continuous-backup/table.ts';
import { imageIdOf } from '../../../src/network/instance/media/expected-files.ts';
import { rebuildUploadsJob } from '../../../src/network/instance/media/rebuild-uploads.ts';
import { deleteUploadRow } from '../../../src/network/instance/media/uploads.ts';
import type { CreatedBackup } from '../../../src/operations/backup/create-backup.ts';
import { restoreBackup } from '../../../src/operations/backup/restore.ts';
import type { ControlRequest } from '../../../src/operations/control/protocol.ts';
import { repairMedia, type MediaRepair } from '../../../src/operations/media-repair/repair-media.ts';
import { verifySystem } from '../../../src/operations/verify/verify-system.ts';
import { exists } from '../../../src/platform/disk/exists.ts';
import { seededRandom } from '../../../src/platform/random.ts';
import { statusOf } from '../../support/dependency-status.ts';
import { runCommand } from '../../support/command-line.ts';
import { serveAsBucket } from '../../support/faulty-bucket.ts';
import { flipBit } from '../../support/file-damage.ts';
import { download, postImages, upload } from '../../support/images.ts';
import { seedsToRun } from '../../support/seeds.ts';
import { createTempDir, tempDir } from '../../support/temp-dir.ts';
import { signUp, type UserClient } from '../../support/user-client.ts';
import { eventually } from '../../support/wait-for.ts';
import { startWholeSystem, type WholeSystem } from '../../support/whole-system.ts';

const quiet = () => ({ signal: new AbortController().signal, report: () => undefined });
const images: { readonly id: string; readonly postId: string }[] = [];
let system: WholeSystem;
let folder: Awaited<ReturnType<typeof createTempDir>>;
let ada: UserClient;

const inFolder = (name: string) => join(folder.path, name);
const pathOf = (key: MediaKey) => storedPath(inFolder('media/files'), key);
const run = (job: ControlRequest['job'], args: ControlRequest['arguments']) => system.runOperation({ job, arguments: args }, quiet());
const backUp = (name: string) => run('backup', { file: inFolder(name), force: true, withoutReadModels: true }) as Promise<CreatedBackup>;
const repair = (name: string, giveUp = false) => run('repair-media', { from: { folder: inFolder(name) }, giveUp }) as Promise<MediaRepair>;
const known = async () => (await system.node.damage.read()).map(({ subject }) => subject).toSorted();

beforeAll(async () => {
  folder = await createTempDir('damage');
  system = await startWholeSystem({ media: inFolder('media'), backupTo: inFolder('continuous'), operators: '*' });
  const [url] = system.urls;
  [ada] = await signUp(url, 'ada');
  while (images.length < 3) {
    const { id } = await upload(url, ada.token!);
    images.push({ id, postId: (await postImages(url, ada.token!, [{ id }])).post.id });
  }
  await system.caughtUp();
  await eventually(
    async () => (await statusOf(system)).backups?.continuous?.lagSeconds === 0,
    'the continuous backup is up to date',
    60_000,
  );
  await backUp('sound.tar.gz');
});

afterAll(async () => {
  await system.stop();
  await folder.remove();
});

test.for(seedsToRun(4))('flipped bits, zeroed pages and truncation of media files are reported and repaired (seed %i)', async (seed) => {
  const random = seededRandom(seed);
  const below = (end: number) => Math.floor(random.float() * end);
  const injuries = [
    (bytes: Buffer, at: number) => bytes.fill(bytes[at]! ^ (1 << below(8)), at, at + 1),
    (bytes: Buffer, at: number) => bytes.fill(0, at - (at % 4096), Math.min(bytes.length, at - (at % 4096) + 4096)),
    (bytes: Buffer, at: number) => bytes.subarray(0, at),
  ];
  const keys = images.map(({ id }): MediaKey => `${id}.${below(2) === 0 ? 'original' : 'small'}`).toSorted();
  const readAll = () => Promise.all([...keys.map(pathOf), inFolder('sound.tar.gz')].map((path) => readFile(path, 'base64')));
  const before = await readAll();
  for (const [index, key] of keys.entries()) {
    const bytes = await readFile(pathOf(key));
    await writeFile(pathOf(key), injuries[index]!(bytes, below(bytes.length)));
  }

  const { damage, savedAs } = await backUp('sound.tar.gz');
  expect(damage?.map(({ subject }) => subject).toSorted()).toEqual(keys);
  expect(savedAs).toBe(inFolder('sound.damaged.tar.gz'));
  expect(await known()).toEqual(keys);
  expect((await repair('sound.damaged.tar.gz')).remaining).toHaveLength(3);
  expect(await known()).toEqual(keys);

  expect(await repair(seed % 2 === 0 ? 'sound.tar.gz' : 'continuous')).toMatchObject({ repaired: keys, remaining: [] });
  expect(await readAll()).toEqual(before);
  expect(await known()).toEqual([]);
});

describe('a repair uses every sound file', () => {
  const allKeys = () => images.flatMap(({ id }) => [`${id}.original`, `${id}.small`] as const).toSorted();
  const loseAll = () => Promise.all(allKeys().map((key) => rm(pathOf(key), { force: true })));
  afterEach(() => repair('sound.tar.gz'));

  test('of a backup file that is damaged elsewhere', async () => {
    const sound = await readFile(inFolder('sound.tar.gz'));
    const entry = sound.indexOf('media/');
    const key = sound.toString('latin1', entry + 'media/00/'.length, sound.indexOf(0, entry));
    // The gzip header, the log, the header of a block, and an image's header and content.
    for (const at of [0, entry >> 1, entry - 2, entry + 124, entry + 520]) {
      await writeFile(inFolder('flipped.tar.gz'), sound);
      flipBit(inFolder('flipped.tar.gz'), at);
      await loseAll();
      const { remaining } = await repair('flipped.tar.gz');
      expect(
        remaining.map(({ subject }) => subject),
        `byte ${at}`,
      ).toEqual(at > entry ? [key] : []);
    }
    await writeFile(inFolder('other.tar.gz'), 'no backup'.repeat(100));
    await expect(repair('other.tar.gz', true)).rejects.toMatchObject({ code: 'BACKUP_DAMAGED' });
  });

  test.for(['refuse', 'stall'] as const)('of a bucket, and gives up none that is out of reach (%s)', async (fault) => {
    const copy = await tempDir('continuous');
    await cp(inFolder('continuous'), copy, { recursive: true, filter: (path) => !/\/(state|tmp)$/.test(path) });
    const bucket = await serveAsBucket(copy);
    const [unreadable, damaged, repeated, sound, ...unlisted] = allKeys() as [MediaKey, MediaKey, MediaKey, MediaKey, MediaKey, MediaKey];
    const names = await readdir(copy, { recursive: true });
    const copyOf = (key: MediaKey) =>
      join(
        copy,
        names.find((name) => name.includes(key))!,
      );
    for (const year of ['2001', '2999']) await cp(copyOf(repeated), copyOf(repeated).replace(/_\d{4}(?=[^_]*$)/, `_${year}`));
    for (const name of await readdir(copy, { recursive: true }))
      if (name.includes(damaged) || (name.includes(repeated) && /_(2001|2999)[^_]*$/.test(name))) flipBit(join(copy, name), 0);
    bucket.fault = ({ key }) => (['commits/', unreadable, imageIdOf(unlisted[0])].some((part) => key.includes(part)) ? fault : undefined);

    await loseAll();
    const ports = { clock: bucket.clock, log: system.node.log, database: system.services.database, media: system.node.media! };
    expect(await repairMedia(ports, { from: bucket.address, giveUp: true }, quiet())).toMatchObject({
      repaired: [repeated, sound],
      givenUp: [damaged],
      remaining: [unreadable, ...unlisted].map((subject) => ({ subject })),
      unread: [expect.stringContaining(unreadable), expect.stringContaining('S3: ')],
    });
  });
});

test('a download reveals a damaged image, and no cache keeps it beyond the repair', async () => {
  const { id } = images[0]!;
  const [url, path] = [`${system.urls[0]}/media/${id}/small`, pathOf(`${id}.small`)];
  const original = await readFile(path);
  await writeFile(path, Buffer.alloc(original.length));
  expect((await download(url)).headers['cache-control']).toBe('no-store');
  expect((await ada.ask('{ machineRoom { damage backups { continuous { location } } } }')).machineRoom).toEqual({
    damage: [expect.stringContaining(`${id}.small does not match its checksum): run "starling media repair`)],
    backups: { continuous: { location: expect.stringContaining(inFolder('continuous')) } },
  });
  await repair('sound.tar.gz');
  expect((await download(url)).bytes.equals(original)).toBe(true);
});

test('a restore replaces a damaged file with a sound one, and never the reverse', async () => {
  const key = `${images[0]!.id}.original` as const;
  const original = await readFile(pathOf(key), 'base64');
  const restore = (name: string) =>
    restoreBackup(
      inFolder(`${name}.tar.gz`),
      readConfig({ data: inFolder(name), media: inFolder('media'), logLevel: 'error' }, {}, false),
      system.node.clock,
    );
  await writeFile(pathOf(key), '');
  await backUp('truncated.tar.gz');
  await restore('sound');
  expect(await readFile(pathOf(key), 'base64')).toBe(original);
  expect((await restore('truncated')).manifest.damage).toMatchObject([{ subject: key }]);
  expect(await readFile(pathOf(key), 'base64')).toBe(original);
  await backUp('later.tar.gz');
  expect(await known()).toEqual([]);
});

test('a file that was given up no longer fails backups or verify, and can still be repaired', async () => {
  const key = `${images[1]!.id}.original` as const;
  await rm(pathOf(key));
  expect((await backUp('lacking.tar.gz')).damage).toMatchObject([{ reason: `${key} is missing` }]);
  expect(await repair('lacking.tar.gz', true)).toMatchObject({ givenUp: [key], remaining: [] });
  expect((await backUp('lacking.tar.gz')).damage).toBeUndefined();
  expect(await known()).toEqual([]);
  const { log, readSide, media } = system.node;
  const options = { sample: { users: 0, seed: 1 }, projections: [], media };
  expect((await verifySystem({ log, database: readSide!.database }, options, quiet())).sound).toBe(true);

  expect((await repair('sound.tar.gz')).repaired).toEqual([key]);
  await rm(pathOf(key));
  expect((await backUp('lacking.tar.gz')).damage).toHaveLength(1);
  // Without a location, it uses the site's continuous backup.
  expect(await run('repair-media', { giveUp: false })).toMatchObject({ repaired: [key] });
});

test("no file is given up while the site's own backup is out of reach, unless the operator says that it is lost", async () => {
  const site = await startWholeSystem({ media: inFolder('other-media') });
  onTestFinished(() => site.stop());
  const [bo] = await signUp(site.urls[0], 'bo');
  const { id } = await upload(site.urls[0], bo.token!);
  await postImages(site.urls[0], bo.token!, [{ id }]);
  await site.caughtUp();
  const key = `${id}.original` as const;
  await rm(storedPath(inFolder('other-media/files'), key));

  const empty = await tempDir('empty');
  // The command sends STARLING_BACKUP_TO as `from`.
  for (const [location, from] of [[empty], [empty, { folder: empty }], [inFolder('missing')], ['https://s3.example/bucket/']] as const) {
    await saveProgress(site.services.database, { location, holder: 'test', leaseMs: 0, progress: { startedAt: 0 } });
    expect(await site.runOperation({ job: 'repair-media', arguments: { from, giveUp: true } }, quiet())).toMatchObject({
      givenUp: [],
      remaining: [{ subject: key }],
      unread: [expect.stringContaining(location)],
    });
  }
  const giveUp = () => runCommand(['media', 'repair', '--give-up', '--data', site.node.directory.path]);
  expect(await giveUp()).toBe(1);
  vi.stubEnv('STARLING_BACKUP_TO', 'none');
  expect(await giveUp().finally(() => vi.unstubAllEnvs())).toBe(0);
  expect(await site.node.damage.read()).toEqual([]);
});

test('an image that a restore has left without a row and files is reported, and can be given up or repaired', async () => {
  const { id } = images[1]!;
  const keys = [`${id}.original`, `${id}.small`] as const;
  const { readSide, log, clock, logger, media } = system.node;
  async function loseImage() {
    await deleteUploadRow(readSide!.database, id);
    for (const key of keys) await rm(pathOf(key));
  }
  await loseImage();
  await rebuildUploadsJob({ ...readSide!, log, clock, logger }, storeAt(media!, clock)).run(quiet().signal);
  expect((await statusOf(system)).problems).toEqual([expect.stringContaining(`${id}.original is missing`)]);
  await backUp('without.tar.gz');
  expect(await repair('without.tar.gz', true)).toMatchObject({ givenUp: keys, remaining: [] });
  expect(await known()).toEqual([]);
  expect((await repair('sound.tar.gz')).repaired).toEqual(keys);

  // The repair does not depend on the job, which does not run on a stopped site.
  await loseImage();
  expect((await repair('sound.tar.gz')).repaired).toEqual(keys);
  expect((await download(`${system.urls[0]}/media/${id}/small`)).status).toBe(200);
});

test('deleting a post ends the damage of its image, and a repair does not bring the image back', async () => {
  const { id, postId } = images[2]!;
  await rm(pathOf(`${id}.original`));
  expect((await download(`${system.urls[0]}/media/${id}/original`)).status).toBe(404);
  await expect.poll(known).toEqual([`${id}.original`]);
  await ada.act('deletePost', `id: "${postId}"`);
  await system.caughtUp();
  expect(await known()).toEqual([]);
  expect((await backUp('later.tar.gz')).damage).toBeUndefined();
  expect((await repair('sound.tar.gz')).repaired).toEqual([]);
  expect(await exists(pathOf(`${id}.original`))).toBe(false);
});
