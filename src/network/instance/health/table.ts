import { limits } from '../../../config/limits.ts';
import type { StateTableSql } from '../../../projections/migrate-schema.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';

/** The external systems whose health is tracked. These names are also metric labels. */
export const dependencies = ['mail', 'push', 'storage', 'identity-provider', 'webhook'] as const;
export type Dependency = (typeof dependencies)[number];

/** A problem raises an alert, and `starling status` calls the system degraded. A warning is only listed. */
export type Severity = 'problem' | 'warning';

/** The latest result of using each dependency, from any gateway. It describes this installation, so backups leave it out. */
export const dependencyHealthTable: StateTableSql = {
  name: 'dependency health',
  schema: 'starling',
  sql: `
create table if not exists starling.dependency_health (
  dependency text not null,
  part text not null,
  observed_at timestamptz not null,
  -- These three are null after a success.
  reason text,
  severity text,
  failing_since timestamptz,
  expires_at timestamptz not null,
  primary key (dependency, part));`,
};

export interface Observation {
  readonly dependency: Dependency;
  readonly part: string;
  /** Undefined for a success. */
  readonly failure?: { readonly reason: string; readonly severity: Severity };
}

/** A dependency whose most recent use failed. Times are in ISO 8601. */
export interface DependencyFailure {
  readonly dependency: Dependency;
  /** Empty if the dependency is tracked as a whole. */
  readonly part: string;
  readonly reason: string;
  readonly severity: Severity;
  readonly since: string;
  readonly lastFailedAt: string;
}

/** Gateways write with some delay, so `ageMs` decides which of their observations is the latest. */
export async function saveObservation(db: Queryable, { dependency, part, failure }: Observation, ageMs: number): Promise<void> {
  await db.query({
    text: `insert into starling.dependency_health as saved
      select $1, $2, at, $3::text, $4, case when $3 is not null then at end, at + $6::float8 * interval '1 ms'
      from (select now() - $5::float8 * interval '1 ms' as at) as observed
      on conflict (dependency, part) do update set observed_at = excluded.observed_at, reason = excluded.reason, expires_at = excluded.expires_at,
        -- Only a success ends a problem.
        severity = case when excluded.reason is not null and saved.severity = 'problem' then 'problem' else excluded.severity end,
        failing_since = case when excluded.reason is not null then coalesce(saved.failing_since, excluded.failing_since) end
      where saved.observed_at <= excluded.observed_at`,
    values: [dependency, part, failure?.reason ?? null, failure?.severity ?? null, ageMs, limits.dependencyWarningMs],
  });
}

/** Problems come first. A failure that has not recurred lately is only a warning, since nobody knows whether it persists. */
export async function readDependencyFailures(db: Queryable): Promise<readonly DependencyFailure[]> {
  const iso = (column: string): string => `to_char(${column} at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS"Z"')`;
  return db.query<DependencyFailure>({
    text: `select dependency, part, reason, ${iso('failing_since')} as since, ${iso('observed_at')} as "lastFailedAt",
        case when observed_at > now() - $1::float8 * interval '1 ms' then severity else 'warning' end as severity
      from starling.dependency_health where reason is not null and expires_at > now()
      order by 6, row_number() over (partition by dependency order by observed_at desc), dependency limit $2`,
    values: [limits.dependencyProblemMs, limits.dependencyFailuresShownMax],
  });
}

/** Whether a problem was reported, with no success since. */
export async function hasProblem(db: Queryable, dependency: Dependency, part: string): Promise<boolean> {
  const text = `select from starling.dependency_health where dependency = $1 and part = $2 and severity = 'problem'`;
  return (await db.query({ text, values: [dependency, part] })).length > 0;
}
