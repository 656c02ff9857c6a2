import { isRecord } from './json.ts';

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

export interface KnownDamage extends Damage {
  /** In ISO 8601. */
  readonly foundAt: string;
  readonly remedy: string;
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
