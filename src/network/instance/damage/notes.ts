import { appendFile, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { createPrivateFile } from '../../../platform/disk/private-file.ts';
import { parseRecord } from '../../../platform/json.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { Clock } from '../../../platform/clock.ts';
import { parseDamage, type Damage } from '../../../platform/damage.ts';
import { clearDamage, limitDamage, reportDamage } from './record.ts';

// A command that works on a data directory without its database leaves a note there, which the node moves into the record.

export const damageNotesName = 'damage.ndjson';

/** Clears the known damage of the log and its index at the next start. */
export function noteLogRepaired(dataDirectory: string, clock: Pick<Clock, 'now'>): Promise<void> {
  return addNote(dataDirectory, { logSoundAt: clock.now() });
}

export async function noteDamage(dataDirectory: string, found: readonly Damage[]): Promise<void> {
  if (found.length > 0) await addNote(dataDirectory, { found: limitDamage(found) });
}

async function addNote(dataDirectory: string, note: object): Promise<void> {
  const path = join(dataDirectory, damageNotesName);
  createPrivateFile(path);
  // The line break comes first, so that it ends a line that a crash has cut short.
  await appendFile(path, `\n${JSON.stringify(note)}`, { flush: true });
}

export async function applyNotes(dataDirectory: string, db: Queryable, clock: Clock): Promise<void> {
  const path = join(dataDirectory, damageNotesName);
  const text = await readFile(path, 'utf8').catch((error: NodeJS.ErrnoException) => (error.code === 'ENOENT' ? '' : Promise.reject(error)));
  if (text === '') return;
  let found: Damage[] = [];
  for (const note of text.split('\n').map((line) => parseRecord(line))) {
    found.push(...parseDamage(note?.['found']));
    if (typeof note?.['logSoundAt'] !== 'number') continue;
    found = found.filter(({ part }) => part !== 'log' && part !== 'index');
    await clearDamage(db, ['log', 'index'], clock.now() - note['logSoundAt']);
  }
  await reportDamage(db, found);
  await rm(path, { force: true });
}
