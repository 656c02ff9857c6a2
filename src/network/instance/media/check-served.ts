import { LRUCache } from 'lru-cache';
import type { CheckFile } from '../../../media/serve.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { reportDamage } from '../damage/record.ts';
import { compareFile, findExpectedFiles } from './expected-files.ts';

const soundFilesMax = 2_000;

/** Compares a requested file with the row of its upload, and reports a difference. */
export function createServedFileCheck(database: Queryable): CheckFile {
  // A player requests many ranges of one file.
  const sound = new LRUCache<string, true>({ max: soundFilesMax });
  return async (key, found) => {
    const state = `${key} ${found?.sha256 ?? found?.bytes}`;
    if (sound.has(state)) return true;
    try {
      const expected = (await findExpectedFiles(database, [key])).get(key);
      const damage = expected && compareFile(expected, found);
      if (damage && !expected.isLost) await reportDamage(database, [damage]);
      if (expected && !damage) sound.set(state, true);
      return damage === undefined;
    } catch {
      // The download does not depend on this check.
      return true;
    }
  };
}
