import { createStore, del, get, keys, set } from 'idb-keyval';
import { rootUrl } from '../../../base/urls.ts';
import { imageTypes, isClip } from './send-image.ts';

// Stores the images of unsent drafts in IndexedDB, because they are too large for `localStorage`. If IndexedDB is unavailable, they last
// until the page closes.

/** Holds a copy of the bytes, because the original file may be moved or changed later. */
interface StoredFile {
  readonly bytes: ArrayBuffer | Blob;
  readonly type: string;
}

const store = createStore(`starling:${rootUrl.pathname}:pictures`, 'files');
const files = new Map<string, Promise<Blob | undefined>>();

export function saveFile(key: string, file: File): void {
  const copy = async () => {
    if (isClip(file)) {
      // A video may not fit in memory, so the browser copies it while the upload runs.
      void ignoringErrors(() => set(key, { bytes: file.slice(), type: file.type }, store));
      return file;
    }
    // Other types are replaced, so that a blob URL can never render SVG or HTML in the site's origin.
    const storedFile = { bytes: await file.arrayBuffer(), type: imageTypes.includes(file.type) ? file.type : 'application/octet-stream' };
    if (files.has(key)) await ignoringErrors(() => set(key, storedFile, store));
    return toBlob(storedFile);
  };
  files.set(key, ignoringErrors(copy));
}

/** Returns undefined if the file could not be read or stored. */
export async function loadFile(key: string): Promise<Blob | undefined> {
  if (files.has(key)) return files.get(key);
  const storedFile = await ignoringErrors(() => get<StoredFile>(key, store));
  return storedFile && toBlob(storedFile);
}

/** Deletes all unwanted files, including those left by closed pages. */
export async function keepOnlyFiles(isWanted: (key: string) => boolean): Promise<void> {
  for (const key of files.keys()) if (!isWanted(key)) files.delete(key);
  await ignoringErrors(async () => Promise.all((await keys<string>(store)).filter((key) => !isWanted(key)).map((key) => del(key, store))));
}

const toBlob = ({ bytes, type }: StoredFile): Blob => new Blob([bytes], { type });

async function ignoringErrors<T>(run: () => Promise<T>): Promise<T | undefined> {
  try {
    return await run();
  } catch {
    return undefined;
  }
}
