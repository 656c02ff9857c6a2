import { createStore, del, get, keys, set } from 'idb-keyval';
import { rootUrl } from '../../../base/urls.ts';
import { pictureTypes } from './send-picture.ts';

// The files of pictures that are not posted yet: too large for `localStorage`. Where the browser refuses to store, they live as long as the page.

/** Bytes, since a file may be moved or changed after it was chosen. */
interface StoredFile {
  readonly bytes: ArrayBuffer;
  readonly type: string;
}

const store = createStore(`starling:${rootUrl.pathname}:pictures`, 'files');
const files = new Map<string, Promise<Blob | undefined>>();

export function saveFile(key: string, file: File): void {
  const copy = async () => {
    // Nothing is shown as SVG or HTML under our origin.
    const kept = { bytes: await file.arrayBuffer(), type: pictureTypes.includes(file.type) ? file.type : 'application/octet-stream' };
    if (files.has(key)) await ifPossible(() => set(key, kept, store));
    return blobOf(kept);
  };
  files.set(key, ifPossible(copy));
}

/** Undefined: it could not be read, or not be stored. */
export async function fileOf(key: string): Promise<Blob | undefined> {
  if (files.has(key)) return files.get(key);
  const kept = await ifPossible(() => get<StoredFile>(key, store));
  return kept && blobOf(kept);
}

/** Deletes all others, also those that a page left when it was closed. */
export async function keepOnlyFiles(isWanted: (key: string) => boolean): Promise<void> {
  for (const key of files.keys()) if (!isWanted(key)) files.delete(key);
  await ifPossible(async () => Promise.all((await keys<string>(store)).filter((key) => !isWanted(key)).map((key) => del(key, store))));
}

const blobOf = ({ bytes, type }: StoredFile): Blob => new Blob([bytes], { type });

async function ifPossible<T>(run: () => Promise<T>): Promise<T | undefined> {
  try {
    return await run();
  } catch {
    return undefined;
  }
}
