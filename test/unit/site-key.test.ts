import { stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readConfig } from '../../src/config/config.ts';
import { ensureSiteKey, readSiteKey } from '../../src/platform/disk/site-key-file.ts';
import { seededRandom } from '../../src/platform/random.ts';
import { createSiteKey, generateSiteKey } from '../../src/platform/site-key.ts';
import { createTempDir } from '../support/temp-dir.ts';

const random = seededRandom(1);
const hex = 'ab'.repeat(32);
const key = createSiteKey(hex, random);

it.each(['', 'token', 'طيور 🐦'])('decrypts what it encrypted: "%s"', (secret) => {
  const sealed = key.seal('test', secret);
  expect(createSiteKey(hex, random).open('test', sealed)).toBe(secret);
  expect(key.seal('test', secret)).not.toBe(sealed);
});

it('fails to decrypt with another key or purpose, or if the ciphertext was modified', () => {
  const sealed = key.seal('test', 'token');
  expect(key.open('other', sealed)).toBeUndefined();
  expect(createSiteKey(generateSiteKey(random), random).open('test', sealed)).toBeUndefined();
  for (let at = 0; at < sealed.length; at++) {
    expect(key.open('test', sealed.slice(0, at))).toBeUndefined();
    expect(key.open('test', sealed.slice(0, at) + (sealed[at] === 'A' ? 'B' : 'A') + sealed.slice(at + 1))).toBeUndefined();
  }
});

it('generates a private key file once, and never replaces a damaged one', async () => {
  const { path: directory, remove } = await createTempDir('site-key');
  onTestFinished(remove);
  expect(await readSiteKey({ directory })).toBeUndefined();
  expect(await ensureSiteKey({ directory }, random)).toBe(await ensureSiteKey({ directory }, random));
  expect((await stat(join(directory, 'site.key'))).mode & 0o777).toBe(0o600);
  await writeFile(join(directory, 'site.key'), 'abc');
  await expect(ensureSiteKey({ directory }, random)).rejects.toThrow('site.key is damaged');
});

it('prefers the setting to the file, and has no key in a cluster without the setting', () => {
  const cluster = { STARLING_LOG: 'jetstream', NATS_URL: 'nats://127.0.0.1', DATABASE_URL: 'postgresql://ada@127.0.0.1/db' };
  expect(readConfig({ data: '/data' }, {}).siteKey).toEqual({ directory: '/data' });
  expect(readConfig({}, { STARLING_SITE_KEY: `${hex}\n` }).siteKey).toEqual({ hex });
  expect(readConfig({}, cluster).siteKey).toBeUndefined();
  expect(() => readConfig({}, { STARLING_SITE_KEY: 'hunter2' })).toThrow(/^STARLING_SITE_KEY: must be 64 (?!.*hunter2)/);
});
