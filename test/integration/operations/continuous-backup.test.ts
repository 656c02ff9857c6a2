import { hash } from 'node:crypto';
import { cp, mkdir, readdir, readFile, rm, stat, symlink, truncate, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { readConfig } from '../../../src/config/config.ts';
import { openLmdbLog } from '../../../src/events/lmdb/log.ts';
import { eventTypes } from '../../../src/network/events.ts';
import { chooseBackup } from '../../../src/operations/backup/find-backups.ts';
import { restoreBackup } from '../../../src/operations/backup/restore.ts';
import { unpackBackup } from '../../../src/operations/backup/unpack-backup.ts';
import { continuousSourceOf } from '../../../src/operations/continuous-backup/service.ts';
import { ClaimLost } from '../../../src/operations/continuous-backup/write/claim.ts';
import { openWriter, type Writer } from '../../../src/operations/continuous-backup/write/writer.ts';
import { erase } from '../../../src/operations/erase/run.ts';
import { systemClock } from '../../../src/platform/clock.ts';
import { silentLogger as logger } from '../../../src/platform/logger.ts';
import { seededRandom, systemRandom as random } from '../../../src/platform/random.ts';
import { serveAsBucket, type BucketRequest, type Fault, type FaultyBucket } from '../../support/faulty-bucket.ts';
import { freshData } from '../../support/fresh-data.ts';
import { postImages, upload } from '../../support/images.ts';
import { seedsToRun } from '../../support/seeds.ts';
import { tempDir } from '../../support/temp-dir.ts';
import { signUp, userClient, type UserClient } from '../../support/user-client.ts';
import { readAll } from '../../support/whole-log.ts';
import { startWholeSystem, type WholeSystem } from '../../support/whole-system.ts';
import { readDamage } from '../../../src/network/instance/damage/record.ts';
import { canMount, fill, mountDisk } from '../../support/small-disk.ts';
import { saveProgress } from '../../../src/network/instance/continuous-backup/table.ts';
import { renewalMarkerOf, stagingFolder } from '../../../src/operations/continuous-backup/write/source.ts';
import { readContinuousBackup } from '../../../src/network/instance/continuous-backup/status.ts';

const { signal } = new AbortController();
const operation = { signal, report: () => undefined };
const dayMs = 24 * 3_600_000;

let system: WholeSystem;
let ada: UserClient;

beforeAll(async () => {
  system = await startWholeSystem();
  [ada] = await signUp(system.urls[0], 'ada');
});
afterAll(() => system.stop());

/** A location with its own calendar. The tests run the writer's tasks themselves. */
async function newLocation(at?: string, bucket?: FaultyBucket) {
  const folder = at ?? (await tempDir('continuous'));
  let aheadMs = 0;
  const clock = { ...(bucket?.clock ?? systemClock), now: () => Date.now() + aheadMs };
  async function files(part = ''): Promise<string[]> {
    const entries = await readdir(folder, { recursive: true, withFileTypes: true });
    const paths = entries.filter((entry) => entry.isFile()).map(({ parentPath, name }) => join(parentPath, name));
    return paths.filter((path) => path.includes(part)).toSorted();
  }
  return {
    folder,
    files,
    passDays: (days: number) => void (aheadMs += days * dayMs),
    async open(of = system) {
      const writer = await openWriter(
        { ...continuousSourceOf(of.node, bucket?.address ?? { folder }, { name: 'test', backupDays: 7 }, signal), clock },
        signal,
      );
      async function round(): Promise<void> {
        await of.caughtUp();
        for (const task of [writer.commits, writer.media, writer.upkeep, writer.media, writer.state, writer.checker])
          await task.run(signal);
        await writer.media.retry(signal);
      }
      await round();
      return { ...writer, round };
    },
    /** Reads the folder directly, unless `path` is a URL. */
    async unpack(path = '') {
      const directory = await tempDir('unpacked');
      const unpacked = await unpackBackup(await chooseBackup(path.includes('://') ? path : join(folder, path), { clock }), directory, {
        withoutReadModels: true,
        logger,
      });
      const log = await openLmdbLog({ eventTypes, directory, readOnly: true, random, logger });
      const images = await readFile(join(directory, 'media.sha256'), 'utf8');
      return { ...unpacked.manifest, ...unpacked.continuous!, images, log: await readAll(log).finally(() => log.close()) };
    },
    async contains(text: string): Promise<boolean> {
      for (const path of await files(''))
        if (path.includes(text) || (/\.gz$|part-/.test(path) && gunzipSync(await readFile(path)).includes(text))) return true;
      return false;
    },
  };
}

async function newBucket() {
  const folder = await tempDir('continuous');
  const bucket = await serveAsBucket(folder);
  return { bucket, location: await newLocation(folder, bucket) };
}

/** Writes a file of commits for each text. */
async function postEach({ commits }: Pick<Writer, 'commits'>, ...texts: string[]): Promise<void> {
  for (const text of texts) await ada.post(text).then(() => commits.run(signal));
}

async function postImage(text = 'an image') {
  const { id } = await upload(system.urls[0], ada.token!);
  const { post } = await postImages(system.urls[0], ada.token!, [{ id }], { text });
  return { id, postId: post.id as string };
}

async function flipBit(path: string): Promise<void> {
  const bytes = await readFile(path);
  bytes[bytes.length >> 1]! ^= 4;
  await writeFile(path, bytes);
}

async function start(data: string): Promise<WholeSystem> {
  const started = await startWholeSystem({ data });
  onTestFinished(() => started.stop());
  return started;
}

const liveLog = (of = system) => readAll(of.node.log);

test('a continuous backup has the commits, images and sessions from after its full backup', { tags: 'journey' }, async () => {
  const location = await newLocation();
  const writer = await location.open();
  const before = await location.unpack();
  await signUp(system.urls[0], 'bo');
  const image = await postImage('line\nbreak \u2028 and 😀');
  await writer.round();
  const restored = await location.unpack();
  expect(restored.log).toEqual(await liveLog());
  expect(restored).toMatchObject({ sessions: before.sessions + 1, lostCommits: 0, missingImages: 0 });
  expect(restored.images).toContain(`${image.id}.original`);
  expect(await location.files('backup.json')).toHaveLength(1);
});

test('a session that ended after the state tables were copied stays ended in a restore, and the others stay valid', async () => {
  const login = 'mutation { login(input: { handle: "ada", password: "correct horse battery" }) { token } }';
  const logIn = async () => userClient(system.urls[0], 'ada', (await ada.ask(login)).login.token);
  const [loggedOut, ended] = [await logIn(), await logIn()];
  const location = await newLocation();
  const writer = await location.open();
  await loggedOut.ask('mutation { logout { userErrors { code } } }');
  await ada.ask(`mutation { endSession(id: "${hash('sha256', ended.token!, 'base64url')}") { userErrors { code } } }`);
  await writer.commits.run(signal);

  const data = await tempDir('restored');
  await restoreBackup(await chooseBackup(location.folder, { clock: systemClock }), readConfig({ data }, {}), systemClock);
  const restored = await start(data);
  await restored.caughtUp();
  const viewerOf = ({ token }: UserClient) => userClient(restored.urls[0], 'ada', token).ask('{ viewer { handle } }');
  for (const client of [loggedOut, ended]) await expect(viewerOf(client)).rejects.toThrow(/UNAUTHENTICATED/);
  expect(await viewerOf(ada)).toEqual({ viewer: { handle: 'ada' } });
});

test('an idle site writes only its sign of life, and a restart or a new full backup copies no image again', async () => {
  const location = await newLocation();
  await postImage();
  const writer = await location.open();
  const [all, media] = [await location.files(), await location.files('/media/')];
  location.passDays(30);
  await writer.round();
  expect(await location.files()).toEqual(all);

  await ada.post('a month later');
  await location.open();
  expect(await readdir(location.folder)).toHaveLength(1);
  expect(all).not.toContain((await location.files('backup.json'))[0]);
  expect(await location.files('/media/')).toEqual(media);
});

test('state tables that are ahead of the copied commits are not restored, and an image that was not copied is counted', async () => {
  const location = await newLocation();
  const writer = await location.open();
  const { sessions } = await location.unpack();
  await postImage();
  await writer.commits.run(signal);
  expect(writer.progress().mediaWaitingSince).toBeGreaterThan(0);
  await signUp(system.urls[0], 'late');
  await writer.state.run(signal);
  expect(await location.unpack()).toMatchObject({ sessions, missingImages: 1 });
});

test('erased text and images are not restored, and leave the location within the retention period', async () => {
  const location = await newLocation();
  const inFull = await postImage('marmalade one');
  const writer = await location.open();
  const inSegment = await postImage('marmalade two');
  const kept = await postImage();
  await writer.round();
  for (const { postId } of [inFull, inSegment]) expect(await ada.act('deletePost', `id: "${postId}"`)).toBeUndefined();
  expect(JSON.stringify(await erase(system.node, { graceMs: 0, operation }))).not.toContain(stagingFolder);
  await writer.commits.run(signal);
  // The disk is lost before the next full backup.
  const early = await location.unpack();
  expect(early).toMatchObject({ predatesErasure: false, missingImages: 0, log: await liveLog() });
  for (const { id } of [inFull, inSegment]) expect(early.images).not.toContain(id);
  const directory = await tempDir('unpacked');
  const backup = await chooseBackup(location.folder, { clock: systemClock });
  expect((await unpackBackup(backup, directory, { withoutReadModels: false, logger })).snapshots.usable.size).toBe(0);
  for (const entry of await readdir(directory, { recursive: true, withFileTypes: true }))
    if (entry.isFile()) expect((await readFile(join(entry.parentPath, entry.name))).includes('marmalade'), entry.name).toBe(false);

  await rm(system.node.directory.inside(stagingFolder), { recursive: true });
  await writer.round();
  await postEach(writer, 'after the erasure', 'and later');
  await writer.merger.run(signal);
  for (const path of await location.files('/commits/'))
    expect(gunzipSync(await readFile(path)).toString(), 'it must expire with the older full backup').not.toMatch(
      /marmalade.*after the erasure/s,
    );
  const restored = await location.unpack();
  expect(restored).toMatchObject({ predatesErasure: false, missingImages: 0, log: await liveLog() });
  for (const { id } of [inFull, inSegment]) expect(restored.images).not.toContain(id);

  location.passDays(6);
  await writer.round();
  const older = await location.unpack((await location.files('backup.json'))[0]!.slice(location.folder.length, -'backup.json'.length));
  expect(older.predatesErasure).toBe(true);
  expect(JSON.stringify(older.log)).toContain('marmalade two');
  expect(older.images).toContain(inFull.id);

  location.passDays(1);
  await writer.round();
  for (const text of ['marmalade', `${inFull.id}.original`, `${inSegment.id}.small`])
    expect(await location.contains(text), text).toBe(false);
  expect((await location.unpack()).images).toContain(kept.id);
});

describe('damage', () => {
  test('a damaged full backup is passed over, and never lets the sound one expire', async () => {
    const location = await newLocation();
    const writer = await location.open();
    await ada.post('day one');
    location.passDays(1);
    await writer.round();
    await flipBit((await location.files('part-'))[1]!);
    expect(await location.unpack()).toMatchObject({ log: await liveLog(), damagedFullBackups: [expect.stringContaining('part-00001')] });
    location.passDays(30);
    await writer.round();
    expect(await location.unpack()).toMatchObject({ log: await liveLog(), damagedFullBackups: [] });
  });

  test.for([
    ['a flipped bit', flipBit],
    ['its last byte missing', async (path: string) => truncate(path, (await stat(path)).size - 1)],
    ['no content', (path: string) => truncate(path)],
  ] as const)('a restore stops before a file of commits with %s, and counts the loss', async ([, damage]) => {
    const location = await newLocation();
    const writer = await location.open();
    await postEach(writer, 'one', 'two', 'three');
    await damage((await location.files('/commits/')).at(-2)!);
    expect(await location.unpack()).toMatchObject({ log: (await liveLog()).slice(0, -2), lostCommits: 2 });
  });

  test.for(['/commits/', 'part-', 'backup.json'])('the server replaces a deleted %s file within the hour', async (part) => {
    const location = await newLocation();
    const writer = await location.open();
    await postEach(writer, 'one', 'two');
    await rm((await location.files(part))[0]!);
    location.passDays(1 / 24);
    await writer.round();
    expect(await location.unpack()).toMatchObject({ log: await liveLog(), lostCommits: 0 });
  });

  test.for([
    ['part-', flipBit],
    ['/commits/', flipBit],
    ['.original', (path: string) => truncate(path)],
  ] as const)('a server that starts replaces a damaged %s file', async ([part, damage]) => {
    const location = await newLocation();
    const writer = await location.open();
    await postImage();
    await writer.round();
    await damage((await location.files(part))[0]!);
    await location.open();
    expect(await location.unpack()).toMatchObject({ log: await liveLog(), lostCommits: 0, missingImages: 0, damagedFullBackups: [] });
  });

  test('a server that starts with a full destination still deletes what has expired', async ({ skip }) => {
    skip(!canMount(), 'needs root to mount a small disk');
    const location = await newLocation(await mountDisk('size=8m'));
    const writer = await location.open();
    await ada.post('day two');
    location.passDays(2);
    await writer.round();
    await fill(join(location.folder, 'filler'));
    location.passDays(6);
    await location.open();
    expect(await location.files('backup.json')).toHaveLength(1);
  });

  test('nothing is written below the mount point of a missing disk, or through a link into the data directory', async () => {
    const location = await newLocation();
    const progress = { startedAt: 1, sharesDisk: false };
    await saveProgress(system.services.database, { location: location.folder, holder: 'test', leaseMs: 0, progress });
    await expect(location.open()).rejects.toThrow('no longer mounted');
    await symlink(system.node.directory.path, join(location.folder, 'link'));
    await expect((await newLocation(join(location.folder, 'link/backup'))).open()).rejects.toThrow('leads into the data directory');
  });

  test('a repair that has given up commits causes one new full backup', async () => {
    const location = await newLocation();
    const writer = await location.open();
    await writeFile(renewalMarkerOf(system.node.directory.path), '');
    await writer.round();
    await writer.round();
    expect(await location.files('backup.json')).toHaveLength(2);
  });

  test('a restore needs neither server.json nor a sound copy of the state tables', async () => {
    const location = await newLocation();
    await location.open();
    for (const part of ['server.json', '/state/']) await flipBit((await location.files(part))[0]!);
    expect((await location.unpack()).log).toEqual(await liveLog());
  });

  test('a damaged image is not copied until it is repaired', async () => {
    const { id } = await postImage();
    const path = system.node.directory.inside(`media/files/${id.slice(0, 2)}/${id}.original`);
    await flipBit(path);
    const location = await newLocation();
    const writer = await location.open();
    expect(await location.files(`${id}.original`)).toEqual([]);
    expect(await readDamage(system.services.database)).toMatchObject([{ part: 'media', subject: `${id}.original` }]);
    expect(await location.unpack()).toMatchObject({ missingImages: 1 });
    await flipBit(path);
    location.passDays(1 / 24);
    await writer.round();
    expect(await location.unpack()).toMatchObject({ missingImages: 0 });
  });

  test('a damaged copy of an image is replaced within a day, and status names one that cannot be', async () => {
    const [replaceable, lost] = [await postImage(), await postImage()];
    const location = await newLocation();
    const writer = await location.open();
    async function passAndReadStatus(days: number) {
      location.passDays(days);
      await writer.round();
      const progress = { startedAt: 0, ...writer.progress() };
      await saveProgress(system.services.database, { location: location.folder, holder: 'test', leaseMs: 0, progress });
      return readContinuousBackup(system.services.database, system.node.log, systemClock);
    }
    const original = system.node.directory.inside(`media/files/${lost.id.slice(0, 2)}/${lost.id}.original`);
    for (const { id } of [replaceable, lost]) await flipBit((await location.files(`${id}.original`))[0]!);
    await flipBit(original);
    expect(await location.unpack()).toMatchObject({ missingImages: 2 });

    const status = await passAndReadStatus(1);
    expect(status!.warnings).toEqual([expect.stringMatching(`damaged copies of media .*\\(${lost.id}.original\\)`)]);
    expect(status!.notes).toContainEqual(expect.stringContaining('was replaced'));
    expect(await location.unpack()).toMatchObject({ missingImages: 1 });
    await flipBit(original);
    expect(await passAndReadStatus(1 / 24)).toMatchObject({ warnings: [] });
    expect(await location.unpack()).toMatchObject({ missingImages: 0 });
  });

  test('a damaged copy of an image does not hide a second one from a restore', async () => {
    const { id } = await postImage();
    const location = await newLocation();
    await location.open();
    const [sound] = await location.files(`${id}.original`);
    for (const year of [2001, 2999]) {
      const other = sound!.replace(/_\d{4}(?=[^_]*$)/, `_${year}`);
      await writeFile(other, await readFile(sound!));
      await flipBit(other);
    }
    expect(await location.unpack()).toMatchObject({ missingImages: 0 });
  });

  test('damage to the last copied commit does not keep a server from continuing its series', async () => {
    const location = await newLocation();
    const data = await freshData('damaged');
    const first = await startWholeSystem({ data });
    const [bo, cy] = await signUp(first.urls[0], 'bo', 'cy');
    const writer = await location.open(first);
    await bo.post('Zugzwang');
    await writer.commits.run(signal);
    await userClient(first.urls[0], 'cy', cy.token).post('not copied yet');
    await first.caughtUp();
    await first.stop();
    for (const file of ['log/log.mdb', 'log/journal'].map((name) => join(data, name)))
      await writeFile(file, (await readFile(file, 'latin1')).replaceAll('Zugzwang', '########'), 'latin1');

    await location.open(await start(data));
    expect(JSON.stringify((await location.unpack()).log)).toMatch(/Zugzwang.*not copied yet/);
  });

  test('a location that was emptied is filled again', async () => {
    const location = await newLocation();
    const writer = await location.open();
    await rm(location.folder, { recursive: true });
    await mkdir(location.folder);
    await expect(location.unpack()).rejects.toThrow('contains no complete continuous backup');
    await ada.post('after the loss');
    await expect(writer.round()).rejects.toThrow(ClaimLost);
    await location.open();
    expect((await location.unpack()).log).toEqual(await liveLog());
  });
});

describe('a file that is refused or stalls', () => {
  const faults = ['refuse', 'stall'] as const;
  const failing = (fault: Fault, method: BucketRequest['method'], part: string) => (request: BucketRequest) =>
    request.method === method && request.key.includes(part) ? fault : undefined;

  test.for(faults)('holds up no other image, is named in the status, and is copied later (%s)', async (fault) => {
    const { bucket, location } = await newBucket();
    const [early, late] = [await postImage(), await postImage()];
    bucket.fault = failing(fault, 'PUT', `${early.id}.original`);
    const writer = await location.open();
    const latest = await postImage();
    await writer.round();
    for (const key of [`${early.id}.small`, `${late.id}.original`, `${latest.id}.original`])
      expect(await location.files(key)).toHaveLength(1);
    const progress = { startedAt: 0, ...writer.progress() };
    await saveProgress(system.services.database, { location: bucket.url, holder: 'test', leaseMs: 0, progress });
    const named = expect.stringMatching(`cannot copy the media file ${early.id}.original \\([\\d,]+ bytes\\): S3: `);
    const status = await readContinuousBackup(system.services.database, system.node.log, systemClock);
    expect(status).toMatchObject({ failure: named, warnings: [named] });

    bucket.fault = () => undefined;
    location.passDays(1 / 24);
    await writer.round();
    expect(writer.progress()).toMatchObject({ warnings: [], mediaWaitingSince: null });
    expect(await location.unpack()).toMatchObject({ missingImages: 0 });
  });

  test.for(faults)('holds up neither the expiry of others nor the next full backup (%s)', async (fault) => {
    const { bucket, location } = await newBucket();
    const writer = await location.open();
    await postEach(writer, 'one', 'two');
    const [stuck] = await location.files('/commits/');
    bucket.fault = failing(fault, 'DELETE', basename(stuck!));
    for (const day of ['eight', 'sixteen']) {
      location.passDays(8);
      await ada.post(day);
      await writer.round();
    }
    expect([await location.files('/commits/'), (await location.files('backup.json')).length]).toEqual([[stuck], 1]);
    expect(writer.progress().warnings).toEqual([expect.stringContaining(`cannot delete the expired file commits/${basename(stuck!)}`)]);

    // A new process does not know what is left.
    bucket.fault = () => undefined;
    expect([(await location.open()).progress().warnings, await location.files('/commits/')]).toEqual([[], []]);
  });

  test('holds up neither the check of other images nor a restore, and a full backup that stays unreadable is replaced', async () => {
    const { bucket, location } = await newBucket();
    const [first, second] = [(await postImage()).id, (await postImage()).id].toSorted();
    const writer = await location.open();
    await flipBit((await location.files(`${second}.original`))[0]!);
    bucket.fault = failing('refuse', 'GET', `${first}.original`);
    location.passDays(1);
    await writer.round();
    expect(writer.progress().warnings).toEqual([expect.stringContaining(`cannot check its copy of ${first}.original`)]);
    expect(await location.unpack(bucket.url)).toMatchObject({ missingImages: 1, unreadFiles: [expect.stringContaining(first!)] });

    const part = (await location.files('part-')).at(-1)!.slice(location.folder.length + 1);
    bucket.fault = failing('stall', 'GET', part);
    const restarted = await location.open();
    expect(restarted.progress().warnings).toEqual([expect.stringContaining('part-00001 cannot be read')]);
    location.passDays(1 / 24);
    await restarted.round();
    expect(restarted.progress().warnings).toEqual([]);
    expect(await location.unpack(bucket.url)).toMatchObject({ log: await liveLog(), damagedFullBackups: [] });
  });

  test.for(seedsToRun(2))('leaves a backup that restores whole, and complete once the bucket has recovered (seed %i)', async (seed) => {
    const { bucket, location } = await newBucket();
    const dice = seededRandom(seed);
    const writer = await location.open();
    const tasks = [writer.commits, writer.media, writer.upkeep, writer.merger, writer.state, writer.checker];
    bucket.fault = () => (['refuse', 'stall', 'drop'] as const)[Math.floor(dice.float() * 20)];
    for (let step = 0; step < 8; step += 1) {
      await (step % 4 === 0 ? postImage() : ada.post(`step ${step}`));
      location.passDays(dice.float() < 0.2 ? 4 : 1 / 24);
      for (const task of tasks) await task.run(signal).catch(() => undefined);
    }
    expect(await location.unpack()).toMatchObject({ lostCommits: 0, damagedFullBackups: [] });

    bucket.fault = () => undefined;
    location.passDays(1 / 24);
    await writer.round();
    await writer.merger.run(signal);
    expect(writer.progress()).toMatchObject({ warnings: [], mediaWaitingSince: null });
    expect(await location.unpack()).toMatchObject({ log: await liveLog(), missingImages: 0 });
  });
});

describe('merging the files of commits', () => {
  const isChange = ({ method, key }: BucketRequest) => (method === 'PUT' || method === 'DELETE') && key.endsWith('.gz');

  test('can be killed at any step, and is finished by the next server', async () => {
    const { bucket, location } = await newBucket();
    await postEach(await location.open(), 'one', 'two', 'three', 'four');
    for (let kills = 0; kills < 4; kills += 1) {
      let changes = 0;
      const { merger } = await location.open();
      bucket.fault = (request) => (changes > 0 ? 'refuse' : void (isChange(request) && (changes += 1)));
      await merger.run(signal).catch(() => undefined);
      bucket.fault = () => undefined;
      expect(await location.unpack()).toMatchObject({ log: await liveLog() });
    }
    expect(await location.files('/commits/')).toHaveLength(2);
  });

  test('does not disturb a restore that has listed the old files', async () => {
    const { bucket, location } = await newBucket();
    const writer = await location.open();
    await postEach(writer, 'one', 'two', 'three');
    let merged: Promise<void> | undefined;
    bucket.fault = ({ method, key }) => {
      if (method !== 'GET' || !key.includes('/commits/')) return undefined;
      bucket.fault = () => undefined;
      return (merged = writer.merger.run(signal));
    };
    expect(await location.unpack(bucket.url)).toMatchObject({ log: await liveLog(), lostCommits: 0 });
    expect([merged !== undefined, (await location.files('/commits/')).length]).toEqual([true, 2]);
  });

  test('goes around a damaged file, names it, and deletes nothing for a merged file that is damaged', async () => {
    const { bucket, location } = await newBucket();
    const writer = await location.open();
    await postEach(writer, 'one', 'two', 'three', 'four', 'five', 'six');
    const originals = await location.files('/commits/');
    await flipBit(originals[2]!);
    bucket.fault = async ({ method, key }) => {
      const path = join(location.folder, key);
      if (method === 'GET' && key.includes('/commits/') && !originals.includes(path)) await truncate(path);
    };
    await writer.merger.run(signal);
    expect(await location.files('/commits/')).toEqual(expect.arrayContaining(originals));

    bucket.fault = () => undefined;
    location.passDays(1 / 24);
    await writer.merger.run(signal);
    expect(await location.files('/commits/')).toEqual([expect.any(String), originals[2], expect.any(String), originals[5]]);
    expect(writer.progress().notes).toContainEqual(
      expect.stringContaining(`${basename(originals[2]!)} in the continuous backup is damaged`),
    );
    await writer.round();
    expect(await location.unpack()).toMatchObject({ log: await liveLog(), lostCommits: 0 });
  });
});

test('a bucket that forbids replacing and deleting gets every backup, is named as the cause, and is cleaned up after its lock', async () => {
  const { bucket, location } = await newBucket();
  bucket.isLocked = true;
  const dropped = new Set<string>();
  bucket.fault = ({ method, key }) => (method === 'PUT' && !dropped.has(key) && dropped.add(key) ? 'drop' : undefined);
  await location.open();
  const writer = await location.open();
  for (const handle of ['lock1', 'lock2', 'lock3']) {
    await signUp(system.urls[0], handle);
    for (const task of [writer.commits, writer.state]) await task.run(signal);
  }
  const files = await location.files('.gz');
  await writer.merger.run(signal);
  expect(await location.files('.gz'), 'a merged file would be locked for longer').toEqual(files);
  expect(writer.progress()).toMatchObject({ warnings: [], notes: [expect.stringContaining('has a lock')] });

  location.passDays(8);
  await writer.round();
  expect(await location.unpack()).toMatchObject({ log: await liveLog() });
  expect(writer.progress().warnings).toContainEqual(expect.stringMatching(/cannot delete the expired file full.*the bucket has a lock/));
  bucket.isLocked = false;
  location.passDays(1 / 24);
  await writer.round();
  expect([writer.progress().warnings, (await location.files('backup.json')).length]).toEqual([[], 1]);
});

describe('two servers', () => {
  async function restoreAndStart(folder: string): Promise<WholeSystem> {
    const data = join(await tempDir('restored'), 'data');
    await restoreBackup(
      await chooseBackup(folder, { clock: systemClock }),
      readConfig({ data, logLevel: 'silent' }, {}, false),
      systemClock,
    );
    return start(data);
  }

  test('a restored server deletes only a silent series whose commits it has, and a restore never guesses', async () => {
    const [lost, idle, busy] = [await newLocation(), await newLocation(), await newLocation()];
    const { id } = await postImage();
    const [, idleOriginal, busyOriginal] = [await lost.open(), await idle.open(), await busy.open()];
    const originalOf = async ({ folder }: typeof lost) =>
      (await readdir(folder)).find((name) => name.includes(system.node.log.id.slice(0, 8)));
    const copy = await restoreAndStart(lost.folder);
    const [successor, idleCopy, busyCopy] = [await lost.open(copy), await idle.open(copy), await busy.open(copy)];
    await userClient(copy.urls[0], 'ada', ada.token).post('on the copy');

    await expect(lost.unpack()).rejects.toThrow('several servers');
    lost.passDays(6);
    await successor.round();
    expect(await originalOf(lost)).toBeDefined();
    lost.passDays(1);
    expect(JSON.stringify((await lost.unpack()).log)).toContain('on the copy');
    await successor.round();
    expect(await originalOf(lost)).toBeUndefined();
    expect((await lost.unpack()).images).toContain(id);

    idle.passDays(30);
    for (const writer of [idleOriginal, idleCopy]) await writer.round();
    await expect(idle.unpack()).rejects.toThrow('several servers');
    expect((await idle.unpack(await originalOf(idle))).log).toEqual(await liveLog());

    await ada.post('only on the original');
    await busyOriginal.round();
    busy.passDays(30);
    await busyCopy.round();
    expect((await busy.unpack(await originalOf(busy))).log).toEqual(await liveLog());
    expect(busyCopy.progress().notes).toContainEqual(expect.stringContaining('erasure does not reach it'));
  });

  test('copies of one data directory end up with a complete series each', async () => {
    const location = await newLocation();
    const [data, cloned] = [await freshData('original'), await freshData('clone')];
    const stopped = await startWholeSystem({ data });
    await signUp(stopped.urls[0], 'early');
    await location.open(stopped);
    await stopped.stop();
    await cp(join(data, 'log'), join(cloned, 'log'), { recursive: true });
    const sites = [await start(data), await start(cloned)];
    // Both claim the series before either has written to it.
    const claim = ({ node }: WholeSystem) =>
      openWriter(continuousSourceOf(node, location, { name: 'test', backupDays: 7 }, signal), signal);
    const [first, second] = [await claim(sites[0]!), await claim(sites[1]!)];
    for (const [index, { urls }] of sites.entries()) await signUp(urls[0], `user${index}`);
    await second.commits.run(signal);
    await expect(first.commits.run(signal)).rejects.toThrow(ClaimLost);
    await location.open(sites[0]);

    const users: string[][] = [];
    for (const record of await location.files('server.json')) {
      const { log } = await location.unpack(basename(join(record, '..')));
      users.push(log.flatMap(({ events }) => events.flatMap((event) => (event.type === 'UserRegistered' ? event.handle : []))));
    }
    expect(users.map(String).toSorted()).toEqual(['early,user0', 'early,user1']);
  });
});
