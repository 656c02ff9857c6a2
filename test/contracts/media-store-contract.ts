import { access, writeFile } from 'node:fs/promises';
import { buffer } from 'node:stream/consumers';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { MediaKey, MediaStore } from '../../src/media/store/media-store.ts';

export interface MediaStoreHarness {
  readonly store: MediaStore;
  /** A folder for temporary files to upload. */
  readonly folder: string;
  close(): Promise<void>;
}

const key: MediaKey = 'x7_-Kq.original';
const jpeg = Buffer.from('\xff\xd8\xff\xe0 as good as a photo', 'latin1');
const webp = Buffer.from('RIFF\0\0\0\0WEBP and a flock at dusk', 'latin1');

/** The contract tests that every `MediaStore` must pass. */
export function mediaStoreContract(name: string, create: () => Promise<MediaStoreHarness>): void {
  describe(`${name} satisfies the media store contract`, () => {
    let harness: MediaStoreHarness;
    let store: MediaStore;
    beforeEach(async () => {
      harness = await create();
      ({ store } = harness);
    });
    afterEach(() => harness?.close());

    async function put(at: MediaKey, bytes: Buffer): Promise<string> {
      const path = join(harness.folder, 'draft');
      await writeFile(path, bytes);
      await store.put(at, path);
      return path;
    }

    async function list(): Promise<string[]> {
      const found: string[] = [];
      for await (const { key: listed, bytes } of store.list()) found.push(`${listed} ${bytes}`);
      return found.toSorted();
    }

    it('returns a stored file, and removes the temporary file', async () => {
      const draft = await put(key, jpeg);
      const found = await store.get(key);
      expect(found).toMatchObject({ bytes: jpeg.length, type: 'image/jpeg' });
      expect(await buffer(found!.read())).toEqual(jpeg);
      await expect(access(draft)).rejects.toThrow('ENOENT');
    });

    it('opens a whole file in one step', async () => {
      expect(await store.open(key)).toBeUndefined();
      await put(key, webp);
      const { body, ...facts } = (await store.open(key))!;
      expect([facts, await buffer(body)]).toEqual([{ bytes: webp.length, type: 'image/webp' }, webp]);
    });

    it('reads an inclusive byte range', async () => {
      await put(key, webp);
      const found = await store.get(key);
      expect(found!.type).toBe('image/webp');
      expect((await buffer(found!.read({ start: 8, end: 11 }))).toString()).toBe('WEBP');
    });

    it('returns undefined for a missing file, and deletes it without an error', async () => {
      expect(await store.get(key)).toBeUndefined();
      await store.delete(key);
      await put(key, jpeg);
      await store.delete(key);
      expect(await store.get(key)).toBeUndefined();
    });

    it('lists all files with their sizes', async () => {
      expect(await list()).toEqual([]);
      await put('aa1.small', webp);
      await put('aa1.original', jpeg);
      await put('bb2.small', webp);
      expect(await list()).toEqual([`aa1.original ${jpeg.length}`, `aa1.small ${webp.length}`, `bb2.small ${webp.length}`]);
    });

    it('rejects a key that contains a path', async () => {
      await expect(store.get('../secret.small')).rejects.toThrow(TypeError);
    });
  });
}
