import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test } from 'vitest';
import { systemClock } from '../../src/platform/clock.ts';
import { limits } from '../../src/config/limits.ts';
import { parseStoreAddress, type Bucket } from '../../src/config/addresses/media-store.ts';
import { openS3Store } from '../../src/media/store/s3-store.ts';
import { MediaStoreUnavailable } from '../../src/media/store/media-store.ts';
import { createManualClock } from '../support/manual-clock.ts';
import { s3Missing, startS3Server, type S3Server } from '../support/s3-server.ts';
import { createTempDir } from '../support/temp-dir.ts';
import { mediaStoreContract } from '../contracts/media-store-contract.ts';

let server: S3Server;
beforeAll(async () => {
  if (!s3Missing) server = await startS3Server();
});
afterAll(() => server?.remove());
beforeEach((context) => (s3Missing ? context.skip(s3Missing) : undefined));
const newBucket = async () => parseStoreAddress(await server.createBucket()) as Bucket;

mediaStoreContract('an S3 bucket', async () => {
  const folder = await createTempDir('drafts');
  return { store: openS3Store(await newBucket(), systemClock, undefined, 2), folder: folder.path, close: () => folder.remove() };
});

mediaStoreContract('a prefix in an S3 bucket that another site also uses', async () => {
  const [folder, address] = [await createTempDir('drafts'), await server.createBucket()];
  const storeBelow = (path: string) => openS3Store(parseStoreAddress(address + path) as Bucket, systemClock, undefined, 2);
  const draft = join(folder.path, 'other');
  await writeFile(draft, 'a picture of the other site');
  await storeBelow('/sites/harbour-2').put('zz9.small', draft);
  return { store: storeBelow('/sites/harbour'), folder: folder.path, close: () => folder.remove() };
});

test('reports the store as unavailable, not empty, if the secret is wrong or the bucket is missing', async () => {
  const bucket = await newBucket();
  for (const wrong of [{ secretAccessKey: 'wrong' }, { url: `${bucket.url}-missing` }])
    await expect(openS3Store({ ...bucket, ...wrong }, systemClock).get('x7.small')).rejects.toThrow(MediaStoreUnavailable);
});

test('times out if the server hangs', async () => {
  const clock = createManualClock();
  const store = openS3Store(await newBucket(), clock);
  server.signal('SIGSTOP');
  onTestFinished(() => void server.signal('SIGCONT'));
  const outcome = store.get('x7.small').catch(String);
  await clock.advance(limits.mediaStoreMs);
  expect(await outcome).toContain('no response for 15 seconds');
});
