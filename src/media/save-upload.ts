import { open } from 'node:fs/promises';
import { dirname } from 'node:path';
import { limits } from '../config/limits.ts';
import { freeBytes } from '../platform/disk/disk-space.ts';
import { clipFileTooLarge } from './clips/errors.ts';
import { isClip } from './clips/formats.ts';
import { MediaError } from './image.ts';
import { signatureBytes } from './signatures.ts';
import { toStoreError } from './store/file-store.ts';
import { MediaStoreUnavailable } from './store/media-store.ts';

/** Called as soon as a file turns out to be a video or audio file. It throws to reject the upload. */
export type AdmitClip = () => Promise<void>;

const diskCheckBytes = 4 * 2 ** 20;

/**
 * Writes an uploaded file to `path`, and enforces the size limit for its kind. Without `admitClip`, every file counts as an image.
 * @throws {MediaError}
 * @throws {MediaStoreUnavailable}
 */
export async function saveUpload(content: AsyncIterable<Buffer>, path: string, admitClip?: AdmitClip): Promise<void> {
  const file = await open(path, 'w', 0o600).catch(throwStoreError);
  let start = Buffer.alloc(0);
  let [bytes, checkedBytes, isAdmitted] = [0, 0, false];
  async function classify(): Promise<void> {
    if (!admitClip || !isClip(start)) return;
    await admitClip();
    isAdmitted = true;
  }
  try {
    for await (const chunk of content) {
      if (start.length < signatureBytes) {
        start = Buffer.concat([start, chunk]);
        if (start.length >= signatureBytes) await classify();
      }
      bytes += chunk.length;
      if (!isAdmitted && bytes > limits.mediaBytesMax) throw new MediaError('media-file-too-large');
      if (bytes > limits.clipBytesMax) throw clipFileTooLarge();
      if (isAdmitted && bytes - checkedBytes >= diskCheckBytes) {
        checkedBytes = bytes;
        await requireSpace(dirname(path));
      }
      await file.appendFile(chunk).catch(throwStoreError);
    }
    if (start.length < signatureBytes) await classify();
  } finally {
    await file.close();
  }
}

/**
 * Clips are large enough to fill a disk that had space when their upload began.
 * @throws {MediaStoreUnavailable}
 */
export async function requireSpace(folder: string, bytes = 0): Promise<void> {
  if ((await freeBytes(folder)) < limits.mediaFreeBytesMin + bytes) throw new MediaStoreUnavailable('the disk for uploads is nearly full');
}

function throwStoreError(cause: unknown): never {
  throw toStoreError(cause);
}
