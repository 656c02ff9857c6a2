import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openFileStore } from '../../src/media/store/file-store.ts';
import { MediaStoreUnavailable } from '../../src/media/store/media-store.ts';
import { createTempDir, tempDir } from '../support/temp-dir.ts';
import { mediaStoreContract } from './media-store-contract.ts';

mediaStoreContract('the file store', async () => {
  const folder = await createTempDir('media');
  const drafts = join(folder.path, 'drafts');
  await mkdir(drafts);
  return { store: await openFileStore(join(folder.path, 'files')), folder: drafts, close: () => folder.remove() };
});

test('treats a missing folder, such as an unmounted disk, as unavailable rather than empty', async () => {
  const folder = await tempDir();
  const store = await openFileStore(join(folder, 'files'));
  await rm(join(folder, 'files'), { recursive: true });
  await expect(store.get('x7.small')).rejects.toThrow(MediaStoreUnavailable);
  await expect(store.delete('x7.small')).rejects.toThrow(MediaStoreUnavailable);
});
