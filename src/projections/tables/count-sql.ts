import type { Table } from './table.ts';
import { totalingSql } from './total-sql.ts';

/** One `countedIn` entry: each row of `table` increments `target.column` in the row whose id is in the column `by`. */
export interface Count {
  readonly table: string;
  readonly by: string;
  /** An SQL condition on the rows that count. */
  readonly where: string;
  readonly target: string;
  readonly column: string;
}

export function collectCounts(tables: readonly Table[]): Count[] {
  return tables.flatMap(({ name, countedIn = {} }) =>
    Object.entries(countedIn).map(([counted, by]) => {
      const [target, column] = counted.split('.') as [string, string];
      return { table: name, target, column, ...(typeof by === 'string' ? { by, where: 'true' } : by) };
    }),
  );
}

/**
 * Adjusts counters and totals by the rows that `change` actually inserts (+) or deletes (-), so that reapplying an event does not count it twice. `cte`
 * is a further common table expression for the same statement.
 */
export function countingSql(
  change: string,
  { name, totaledIn: totals }: Table,
  allCounts: readonly Count[],
  sign: '+' | '-',
  cte?: string,
): string {
  const counts = allCounts.filter(({ table }) => table === name);
  if (counts.length === 0 && totals === undefined) return cte === undefined ? change : `with ${cte} ${change}`;
  const needed = counts.some(({ where }) => where !== 'true') ? ['*'] : [...counts.map(({ by }) => by), ...(totals?.by ?? [])];
  const columns = [...new Set(needed)].map((column) => `${name}.${column}`).join(', ');
  const updates = byTarget(counts).map(([target, targetCounts]) => {
    const set = targetCounts.map(({ column }) => `${column} = ${target}.${column} ${sign} counts.${column}`);
    return `count_in_${target} as (update schema.${target} set ${set.join(', ')} from (${sumSql(targetCounts, () => 'changed')}) counts where ${target}.id = counts.id)`;
  });
  if (totals) updates.push(totalingSql(totals, sign));
  return `with ${cte === undefined ? '' : `${cte}, `}changed as (${change} returning ${columns}), ${updates.join(', ')} select`;
}

/** Computes all counters from scratch, because a replay inserts rows without counting them. */
export function countAllSql(counts: readonly Count[]): string[] {
  return byTarget(counts).map(([target, targetCounts]) => {
    const set = targetCounts.map(({ column }) => `${column} = counts.${column}`);
    return `update schema.${target} set ${set.join(', ')} from (${sumSql(targetCounts, ({ table }) => `schema.${table}`)}) counts where ${target}.id = counts.id`;
  });
}

function byTarget(counts: readonly Count[]): [target: string, counts: readonly Count[]][] {
  const targets = [...new Set(counts.map(({ target }) => target))];
  return targets.map((target) => [target, counts.filter((count) => count.target === target)]);
}

/** Returns a query with one row per target id and one column per counter. */
function sumSql(counts: readonly Count[], from: (count: Count) => string): string {
  const each = counts.map((count) => {
    const amounts = counts.map(({ column }) => `${column === count.column ? 'count(*)' : '0'} as ${column}`);
    return `select ${count.by} as id, ${amounts.join(', ')} from ${from(count)} where ${count.where} group by 1`;
  });
  const sums = counts.map(({ column }) => `sum(${column}) as ${column}`);
  return `select id, ${sums.join(', ')} from (${each.join(' union all ')}) each_count group by 1`;
}
