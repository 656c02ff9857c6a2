import { damageOf } from '../../network/instance/damage/damage.ts';
import { locateDamage } from '../../network/instance/damage/record.ts';
import type { Damage } from '../../platform/damage.ts';
import type { Queryable } from '../../projections/postgres/database.ts';

/** Lets a backup go on without the tables that PostgreSQL cannot read, because the log matters most. */
export interface DatabaseDamage {
  /** Returns undefined if `step` meets damage. */
  readonly tolerate: <T>(step: Promise<T>) => Promise<T | undefined>;
  found(): Damage[];
}

export function collectDatabaseDamage(database: Queryable): DatabaseDamage {
  const bySubject = new Map<string, Damage>();
  return {
    tolerate: (step) =>
      step.catch(async (error: unknown) => {
        const damage = damageOf(error);
        if (damage === undefined) throw error;
        const located = await locateDamage(database, damage);
        return void bySubject.set(located.subject, located);
      }),
    found: () => [...bySubject.values()],
  };
}
