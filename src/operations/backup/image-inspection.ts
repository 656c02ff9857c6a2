import type { Digest } from '../../media/digest.ts';
import type { MediaKey, MediaStore } from '../../media/store/media-store.ts';
import type { Damage } from '../../platform/damage.ts';
import { compareFile, findExpectedFiles } from '../../network/instance/media/expected-files.ts';
import type { Queryable } from '../../projections/postgres/database.ts';
import type { DatabaseDamage } from './database-damage.ts';

const filesPerQuery = 500;

/** Compares the files that a backup reads anyway with the checksums of their uploads. */
export function createImageInspection(database: Queryable, store: MediaStore, tolerate: DatabaseDamage['tolerate']) {
  const unchecked = new Map<MediaKey, Digest | undefined>();
  const damage = new Map<MediaKey, Damage>();

  async function check(): Promise<void> {
    const expected = await tolerate(findExpectedFiles(database, [...unchecked.keys()]));
    for (const [key, found] of unchecked) {
      const file = expected?.get(key);
      const difference = file && !file.isLost && compareFile(file, found);
      // A missing file that exists now was posted after the log was copied.
      if (difference && (found !== undefined || (await store.get(key)) === undefined)) damage.set(key, difference);
    }
    unchecked.clear();
  }

  return {
    async add(key: MediaKey, found: Digest | undefined): Promise<void> {
      if (unchecked.set(key, found && { bytes: found.bytes, sha256: found.sha256 }).size === filesPerQuery) await check();
    },
    /** Returns all damage so far. */
    findings: (): Promise<Damage[]> => check().then(() => [...damage.values()]),
  };
}
