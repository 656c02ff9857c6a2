import { hash } from 'node:crypto';
import { readFile, readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { constants, gunzipSync } from 'node:zlib';
import { unzipSync } from 'fflate';

const consonants = 'bcdfghjklmnpqrstvwxz';
const markerLength = 24;
const generatedMarker = new RegExp(`^[${consonants}]{${markerLength}}$`);

/** PostgreSQL's compression inserts a control byte after every eight literal bytes. */
const fragmentLength = 8;
const candidates = new RegExp(`[${consonants}]{${fragmentLength},}`, 'g');

/**
 * Returns 24 lowercase letters that depend only on `label`. They are incompressible, so `findMarkers` can recognize them by a fragment, even
 * in a compressed value or across a page boundary.
 */
export function markerFor(label: string): string {
  return Array.from(hash('sha256', label, 'buffer').subarray(0, markerLength), (byte) => consonants[byte % consonants.length]).join('');
}

/**
 * Searches files and folders, including the contents of gzip and zip files. Maps each marker that it finds to the files that contain it, so
 * `{}` means that all are gone. A word that does not come from `markerFor` must match exactly.
 */
export async function findMarkers(paths: readonly string[], markers: readonly string[]): Promise<Record<string, string[]>> {
  const search = createSearch(markers);
  const found: Record<string, string[]> = {};
  for (const path of paths)
    for await (const file of (await stat(path)).isDirectory() ? listFiles(path) : [path]) {
      const bytes = await readFile(file).catch(ignoreDeleted);
      if (bytes) for (const marker of search(decompress(bytes))) (found[marker] ??= []).push(file);
    }
  return found;
}

function createSearch(markers: readonly string[]): (bytes: Buffer) => Set<string> {
  const exact = markers.filter((marker) => !generatedMarker.test(marker));
  const generated = markers.filter((marker) => generatedMarker.test(marker));
  const byFragment = new Map(generated.flatMap((marker) => fragmentsOf(marker).map((fragment) => [fragment, marker] as const)));
  return (bytes) => {
    const found = new Set(exact.filter((marker) => bytes.includes(marker)));
    if (generated.length === 0) return found;
    for (const [letters] of bytes.toString('latin1').matchAll(candidates))
      for (const fragment of fragmentsOf(letters)) if (byFragment.has(fragment)) found.add(byFragment.get(fragment)!);
    return found;
  };
}

function fragmentsOf(letters: string): string[] {
  return Array.from({ length: letters.length - fragmentLength + 1 }, (_, at) => letters.slice(at, at + fragmentLength));
}

async function* listFiles(folder: string): AsyncIterable<string> {
  for (const entry of (await readdir(folder, { withFileTypes: true }).catch(ignoreDeleted)) ?? []) {
    if (entry.isDirectory()) yield* listFiles(join(folder, entry.name));
    else if (entry.isFile()) yield join(folder, entry.name);
  }
}

/** A running server may delete files during the search. */
function ignoreDeleted(error: NodeJS.ErrnoException): undefined {
  if (error.code !== 'ENOENT') throw error;
}

function decompress(bytes: Buffer): Buffer {
  const magic = bytes.toString('hex', 0, 4);
  if (magic.startsWith('1f8b08')) return gunzipSync(bytes, { finishFlush: constants.Z_SYNC_FLUSH });
  return magic === '504b0304' ? Buffer.concat(Object.values(unzipSync(bytes))) : bytes;
}
