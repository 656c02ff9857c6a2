import { isLogDamage } from '../../../events/observe-damage.ts';
import { isRecord } from '../../../platform/json.ts';
import { findCorruption } from '../../../projections/postgres/corruption.ts';

/** In the order in which to repair them. `database` is any table that is not a read model. These names are also metric labels. */
export const damageParts = ['log', 'index', 'read-model', 'database', 'media'] as const;
export type DamagePart = (typeof damageParts)[number];

export interface Damage {
  readonly part: DamagePart;
  /** What is damaged: `commit 36`, a table or a media key. It is empty if that is unknown. Each subject is recorded once. */
  readonly subject: string;
  /** Names the subject and what is wrong with it. It must not contain user content. */
  readonly reason: string;
}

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

/** Reads a list from a file or from another node, without the entries that this version does not understand. */
export function parseDamage(list: unknown): Damage[] {
  const isDamage = (each: unknown): each is Damage =>
    isRecord(each) &&
    damageParts.includes(each['part'] as DamagePart) &&
    typeof each['subject'] === 'string' &&
    typeof each['reason'] === 'string';
  return Array.isArray(list) ? list.filter(isDamage) : [];
}
