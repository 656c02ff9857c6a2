import { isLogDamage } from '../../../events/observe-damage.ts';
import type { Damage } from '../../../platform/damage.ts';
import { findCorruption } from '../../../projections/postgres/corruption.ts';

/** Takes the message of a `LogCorrupt`. */
export function logDamage(message: string): Damage {
  // The embedded log appends its file and a remedy, which every report adds by itself.
  const reason = message.replace(/ \([^()]*\)\. Stop the server.*$/, '');
  if (/\bthe index\b/.test(reason)) return { part: 'index', subject: '', reason };
  return { part: 'log', subject: /commit \d+/.exec(reason)?.[0] ?? '', reason };
}

/** Returns the damage that an error of the log or of PostgreSQL reveals. `reportDamage` looks up the table. */
export function damageOf(error: unknown): Damage | undefined {
  if (!(error instanceof Error)) return undefined;
  if (isLogDamage(error)) return logDamage(error.message);
  const corruption = findCorruption(error);
  return corruption ? { part: 'database', subject: '', reason: corruption.message } : damageOf(error.cause);
}

/** Lets a report go on without the part that damage has made unreadable. */
export function unlessDamaged<T, Otherwise>(reading: Promise<T>, otherwise: Otherwise): Promise<T | Otherwise> {
  return reading.catch((error: unknown) => (damageOf(error) ? otherwise : Promise.reject(error)));
}
