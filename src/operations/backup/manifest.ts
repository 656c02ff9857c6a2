import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { dirname, join, relative, sep } from 'node:path';
import { siteKeyFile } from '../../platform/disk/site-key-file.ts';
import type { PauseIfDue } from '../../platform/throttle.ts';
import { OperationFailed } from '../runtime/operation-failed.ts';
import { parseDamage, type Damage } from '../../platform/damage.ts';

export const manifestName = 'manifest.json';

/** Format 2 added other tables to the sessions file, format 3 added images, and format 4 added the site key and the read models. */
const backupFormat = 4;

/** Returns the oldest format that can hold the contents. Without read models, format 4 means that the backup must have a site key. */
export function formatFor(stateTableRows: number, images: number, hasSiteKey: boolean, readModels = 0): number {
  if (hasSiteKey || readModels > 0) return 4;
  if (images > 0) return 3;
  return stateTableRows > 0 ? 2 : 1;
}

/** The contents of a backup, with checksums to detect corruption. */
export interface Manifest {
  readonly format: number;
  /** When the backup began, in RFC 3339. It has every write that was acknowledged before. Up to 0.3.0, this is when the log had been copied. */
  readonly createdAt: string;
  readonly logId: string;
  readonly commits: number;
  /** The position of the last event, formatted as in the API. Null if the log is empty. */
  readonly position: string | null;
  readonly sessions: number;
  /** The number of images, omitted if zero. Their checksums are in a separate file at the end of the archive. */
  readonly pictures?: number;
  /** The read models that have a snapshot, omitted if there are none. */
  readonly readModels?: readonly string[];
  /** The damage that the backup met in the site's data, omitted if it is sound. Backups up to 0.5.0 do not record it. */
  readonly damage?: readonly Damage[];
  readonly files: readonly { readonly name: string; readonly bytes: number; readonly sha256: string }[];
}

/** The damage that a restored site has too. A damaged index or read model was left out of the backup, and is rebuilt. */
export function inheritedDamage({ damage }: Pick<Manifest, 'damage'>): Damage[] {
  return parseDamage(damage).filter(({ part }) => part === 'log' || part === 'media');
}

/** Files are named relative to the folder of the first one. */
export async function createManifest(
  metadata: Omit<Manifest, 'files'>,
  files: readonly string[],
  pauseIfDue?: PauseIfDue,
): Promise<Manifest> {
  return {
    ...metadata,
    files: await Promise.all(
      files.map(async (file) => ({ name: relative(dirname(files[0]!), file).replaceAll(sep, '/'), ...(await digest(file, pauseIfDue)) })),
    ),
  };
}

/**
 * Reads the manifest of an unpacked backup and checks the essential files against it.
 * @throws {OperationFailed}
 */
export async function verifyManifest(folder: string, expected: readonly string[]): Promise<Manifest> {
  const text = await readFile(join(folder, manifestName), 'utf8').catch(() => undefined);
  if (text === undefined) throw damagedBackupError('it has no manifest');
  let manifest: Manifest;
  try {
    manifest = JSON.parse(text) as Manifest;
  } catch {
    throw damagedBackupError('its manifest cannot be read');
  }
  if (typeof manifest?.format !== 'number') throw damagedBackupError('its manifest cannot be read');
  if (manifest.format > backupFormat)
    throw new OperationFailed(
      'BACKUP_NEWER',
      `the backup has format ${manifest.format}, but this version supports formats up to ${backupFormat}: restore it with a newer version of Starling`,
    );
  const { createdAt, logId, commits, sessions, files } = manifest;
  const isComplete = [createdAt, logId].every((value) => typeof value === 'string') && [commits, sessions].every(Number.isSafeInteger);
  if (!isComplete || !Array.isArray(files)) throw damagedBackupError('its manifest cannot be read');
  // A site that has never run a gateway has read models, but no site key.
  const hasSiteKey = manifest.readModels === undefined ? manifest.format >= 4 : files.some((file) => file?.name === siteKeyFile);
  const problem = await findFileProblem(folder, manifest, hasSiteKey ? [...expected, siteKeyFile] : expected);
  if (problem !== undefined) throw damagedBackupError(problem);
  return manifest;
}

/** Describes the first of the files that does not match the manifest. */
export async function findFileProblem(folder: string, { files }: Manifest, names: readonly string[]): Promise<string | undefined> {
  for (const name of names) {
    const listed = files.find((file) => file?.name === name);
    if (listed === undefined) return `${name} is missing`;
    const found = await digest(join(folder, name)).catch(() => undefined);
    if (found?.sha256 !== listed.sha256) return `${name} does not match its checksum`;
  }
  return undefined;
}

export function damagedBackupError(reason: string, cause?: unknown): OperationFailed {
  return new OperationFailed('BACKUP_DAMAGED', `the file is damaged or is not a Starling backup: ${reason}`, { cause });
}

export async function digest(file: string, pauseIfDue?: PauseIfDue): Promise<{ bytes: number; sha256: string }> {
  const sum = createHash('sha256');
  let bytes = 0;
  for await (const chunk of createReadStream(file)) {
    sum.update(chunk as Buffer);
    bytes += (chunk as Buffer).length;
    await pauseIfDue?.();
  }
  return { bytes, sha256: sum.digest('hex') };
}
