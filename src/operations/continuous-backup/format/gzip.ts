import { promisify } from 'node:util';
import { gunzip, gzip } from 'node:zlib';
import { readWhole, type BackupStore } from '../store/backup-store.ts';

export async function putLines(store: BackupStore, name: string, lines: readonly string[]): Promise<void> {
  await store.put(name, await promisify(gzip)(lines.join('\n')));
}

/** Returns undefined if the file is missing, or fails gzip's check of its length and checksum. */
export async function readLines(store: BackupStore, name: string): Promise<string[] | undefined> {
  const packed = await readWhole(store, name);
  const bytes = packed?.length ? await promisify(gunzip)(packed).catch(() => undefined) : undefined;
  return bytes?.toString().split('\n');
}
