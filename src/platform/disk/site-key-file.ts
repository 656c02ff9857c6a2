import { readFile, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Random } from '../random.ts';
import { generateSiteKey, parseSiteKey } from '../site-key.ts';
import { DataDirectoryError, withDirectoryErrors } from './data-directory-error.ts';
import { exists } from './exists.ts';
import { syncPath } from './sync-path.ts';

export const siteKeyFile = 'site.key';

/** The value of STARLING_SITE_KEY, or the data directory that holds the key. */
export type SiteKeySource = { readonly hex: string } | { readonly directory: string };

/**
 * Returns the key in hexadecimal, or undefined if there is none.
 * @throws {DataDirectoryError}
 */
export async function readSiteKey(source: SiteKeySource | undefined): Promise<string | undefined> {
  if (source === undefined || 'hex' in source) return source?.hex;
  const path = join(source.directory, siteKeyFile);
  if (!(await exists(path))) return undefined;
  const text = await withDirectoryErrors(source.directory, readFile(path, 'utf8'));
  try {
    return parseSiteKey(text);
  } catch {
    throw new DataDirectoryError(`${path} is damaged: restore it from a backup, or delete it to generate a new site key`);
  }
}

/** Writes the key atomically and durably. The caller must hold the lock of the directory. */
export async function writeSiteKey(directory: string, hex: string): Promise<void> {
  const draft = join(directory, `${siteKeyFile}.new`);
  await writeFile(draft, `${hex}\n`, { mode: 0o600 });
  await syncPath(draft);
  await rename(draft, join(directory, siteKeyFile));
  await syncPath(directory);
}

/**
 * Returns the key, after generating it if the directory has none. The caller must hold its lock.
 * @throws {DataDirectoryError}
 */
export async function ensureSiteKey(source: SiteKeySource, random: Random): Promise<string> {
  if ('hex' in source) return source.hex;
  const existing = await readSiteKey(source);
  if (existing !== undefined) return existing;
  const hex = generateSiteKey(random);
  await withDirectoryErrors(source.directory, writeSiteKey(source.directory, hex));
  return hex;
}
