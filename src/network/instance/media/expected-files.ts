import type { Digest } from '../../../media/digest.ts';
import { variants, type Variant } from '../../../media/image.ts';
import type { MediaKey } from '../../../media/store/media-store.ts';
import { findCorruption } from '../../../projections/postgres/corruption.ts';
import { textArray, type Queryable } from '../../../projections/postgres/database.ts';
import { isMissingTable } from '../../../projections/postgres/failures.ts';
import type { Damage } from '../../../platform/damage.ts';
import { isInUse } from './sweeper.ts';
import { wasUsed } from './uploads.ts';

/** A file that the media store must have, because something shows it or holds it as evidence. */
export interface ExpectedFile {
  readonly key: MediaKey;
  /** Undefined if the checksum was lost with the database. */
  readonly digest: Digest | undefined;
  /** An operator has given the file up, so it no longer counts as damage. */
  readonly isLost: boolean;
}

/** The column `uploads.files`. An unknown checksum is empty. */
export type RecordedFiles = Readonly<Record<Variant, Digest & { readonly lost?: true }>>;

export const imageIdOf = (key: string): string => key.slice(0, key.indexOf('.'));

/** The result also has the other file of each image. */
export async function findExpectedFiles(db: Queryable, keys: readonly string[]): Promise<ReadonlyMap<string, ExpectedFile>> {
  return keys.length === 0 ? new Map() : select(db, 'id = any($1::text[])', textArray(keys.map(imageIdOf)));
}

/** Yields all expected files by their key, page by page. */
export async function* readExpectedFiles(db: Queryable): AsyncIterable<ReadonlyMap<string, ExpectedFile>> {
  for (let after = ''; ;) {
    const page = await select(db, 'id > $1 order by id limit 500', after);
    if (page.size === 0) return;
    yield page;
    after = imageIdOf([...page.keys()].at(-1)!);
  }
}

async function select(db: Queryable, selection: string, value: string): Promise<Map<string, ExpectedFile>> {
  const query = (isNeeded: string) =>
    db.query<{ id: string; files: RecordedFiles | null }>({
      text: `select id, files::json from starling.uploads where ${isNeeded} and ${selection}`,
      values: [value],
    });
  // The post of a claimed upload may not have reached the read model, which may also be damaged or not built yet.
  const rows = await query(`state <> 'going' and (${isInUse} or (state = 'claimed' and not ${wasUsed}))`).catch((error: unknown) =>
    findCorruption(error) || isMissingTable(error) ? query(`state = 'claimed'`) : Promise.reject(error),
  );
  const expected = new Map<string, ExpectedFile>();
  for (const { id, files } of rows)
    for (const variant of variants) {
      const [key, file] = [`${id}.${variant}` as const, files?.[variant]];
      expected.set(key, { key, digest: file?.sha256 ? file : undefined, isLost: file?.lost ?? false });
    }
  return expected;
}

export const missingFile = (key: MediaKey): Damage => ({ part: 'media', subject: key, reason: `${key} is missing` });

/** `found` is undefined for a missing file, and has no checksum if the file was not read. */
export function compareFile(
  { key, digest }: ExpectedFile,
  found: { readonly bytes: number; readonly sha256?: string } | undefined,
): Damage | undefined {
  const damage = (problem: string): Damage => ({ part: 'media', subject: key, reason: `${key} ${problem}` });
  if (found === undefined) return missingFile(key);
  if (digest === undefined) return undefined;
  if (found.bytes !== digest.bytes) return damage(`has ${found.bytes} bytes instead of ${digest.bytes}`);
  return (found.sha256 ?? digest.sha256) === digest.sha256 ? undefined : damage('does not match its checksum');
}

/** The mark is in the upload's row, so that backups keep it. The checksum stays, so that a copy that turns up can still be recognized. */
export async function setLost(db: Queryable, key: MediaKey, isLost: boolean): Promise<void> {
  const unknown = JSON.stringify(Object.fromEntries(variants.map((variant) => [variant, { bytes: 0, sha256: '' }])));
  const changed = isLost ? `jsonb_set(coalesce(files, $3)::jsonb, array[$2, 'lost'], 'true')` : `files::jsonb #- array[$2, 'lost']`;
  await db.query({
    text: `update starling.uploads set files = nullif(${changed}, $3::text::jsonb)::text where id = $1`,
    values: [...key.split('.'), unknown],
  });
}
