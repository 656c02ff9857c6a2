import { crc32 } from 'node:zlib';
import { OperationFailed } from '../../runtime/operation-failed.ts';
import { readWhole, type BackupStore } from '../store/backup-store.ts';

/** The version of a location's layout. The full backups in it have their own format number. */
const locationFormat = 1;

export async function putJson(store: BackupStore, name: string, value: object): Promise<void> {
  const content = { format: locationFormat, ...value };
  await store.put(name, Buffer.from(`${JSON.stringify({ ...content, checksum: crc32(JSON.stringify(content)) }, null, 2)}\n`));
}

/**
 * Returns undefined if the file is missing or damaged.
 * @throws {OperationFailed} if it has a newer format.
 */
export async function readJson<Value>(store: BackupStore, name: string): Promise<Value | undefined> {
  const { checksum, ...content } = parse(await readWhole(store, name)) ?? {};
  if (checksum !== crc32(JSON.stringify(content))) return undefined;
  if (content['format'] === locationFormat) return content as Value;
  throw new OperationFailed('BACKUP_NEWER', 'a newer version of Starling has written to this backup location: use that version');
}

function parse(bytes: Buffer | undefined): Record<string, unknown> | undefined {
  try {
    return bytes && (JSON.parse(bytes.toString()) as Record<string, unknown>);
  } catch {
    return undefined;
  }
}
