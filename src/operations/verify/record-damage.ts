import { describesDamage } from '../../events/observe-damage.ts';
import type { Damage, DamagePart } from '../../platform/damage.ts';
import { logDamage } from '../../network/instance/damage/damage.ts';
import { noteDamage } from '../../network/instance/damage/notes.ts';
import { clearDamage, reportDamage } from '../../network/instance/damage/record.ts';
import type { Logger } from '../../platform/logger.ts';
import type { Database } from '../../projections/postgres/database.ts';
import type { Fault, Report } from './findings.ts';

/** The faults that a repair can remove. The others point to a bug, to a newer version or to leftover files. */
export function damageIn({ faults, unreadableTables = [] }: Report): Damage[] {
  const found = faults.flatMap((fault) => fault.examples.flatMap((example) => toDamage(fault, example) ?? []));
  // Rows that were rebuilt from an incomplete log differ from sound ones.
  const isLogComplete = faults.every(({ section, kind, count }) => section !== 'log' || kind === 'wrongEnds' || count === 0);
  const different = faults.find(({ section, kind, count }) => section === 'read models' && kind !== 'unreadable' && count > 0);
  // The examples of rows name users, so they are not recorded.
  if (different && isLogComplete && !found.some(({ part }) => part === 'log'))
    found.push({ part: 'read-model', subject: '', reason: `verify found ${different.says}` });
  return [...found, ...unreadableTables];
}

function toDamage({ kind }: Fault, reason: string): Damage | undefined {
  // A replay would destroy the last trace of the lost commits.
  if (kind === 'beyondLog') return { part: 'log', subject: '', reason };
  if (kind === 'wrongEnds') return { part: 'index', subject: '', reason };
  if (kind === 'mediaMissing' || kind === 'mediaDamaged') {
    const subject = reason.split(' ')[0]!;
    return { part: 'media', subject, reason: `${subject} ${kind === 'mediaMissing' ? 'is missing' : 'does not match its checksum'}` };
  }
  return ['undecodable', 'brokenChains', 'outOfOrder'].includes(kind) && describesDamage(reason) ? logDamage(reason) : undefined;
}

/** The parts that were checked completely and have no fault. */
function soundParts({ looked, faults, postponed, uncheckedSchemas }: Report, damage: readonly Damage[]): DamagePart[] {
  const checked: DamagePart[] = [];
  if (!looked.log || faults.some(({ kind, count }) => kind === 'undecodable' && count > 0)) return checked;
  checked.push('log', 'index');
  if (looked.pictures) checked.push('media');
  const areRowsEqual = faults.every(({ section, count }) => section !== 'read models' || count === 0);
  if (looked['read models'] && areRowsEqual && !postponed && !uncheckedSchemas) checked.push('read-model', 'database');
  return checked.filter((part) => !damage.some((each) => each.part === part));
}

interface Destination {
  readonly database?: Database | undefined;
  /** Set for a single server, which takes a note from there if the database cannot be written now. */
  readonly dataDirectory: string | undefined;
  readonly logger: Logger;
}

/** Brings the record of known damage up to date with a check that began `ageMs` ago. */
export async function recordFindings(report: Report, ageMs: number, { database, dataDirectory, logger }: Destination): Promise<void> {
  const damage = damageIn(report);
  const warn = (error: unknown) =>
    logger.warn({ error: String(error) }, 'could not record the damage, so "starling status" may not show it');
  try {
    if (database === undefined) throw new Error('the database is not open');
    await clearDamage(database, soundParts(report, damage), ageMs);
    await reportDamage(database, damage);
  } catch (error) {
    if (dataDirectory !== undefined) await noteDamage(dataDirectory, damage).catch(warn);
    else if (damage.length > 0) warn(error);
  }
}
