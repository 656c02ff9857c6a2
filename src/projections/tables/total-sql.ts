import type { Table, Totals } from './table.ts';

// The SQL for `totaledIn`. A total's row exists only while it counts something, so the table depends on the current rows alone. It keeps no
// trace of an erased event, and a replay produces the same table.

/** Common table expressions that adjust the totals by the rows in `changed`, which were inserted (+) or deleted (-). */
export function totalingSql(totals: Totals, sign: '+' | '-'): string {
  const differences = sumSql(totals, `(select *, ${sign}1 as total from changed) rows`);
  return sign === '+' ? `totaled as (${addSql(totals, differences)})` : applySql(totals, differences);
}

/** Moves the rows that `update` changes from one total to another. It must have their former values in `found`. */
export function retotalingSql(update: string, name: string, totals: Totals): string {
  const current = totals.by.map((column) => `${name}.${column}`);
  const former = totals.by.map((column) => `former_${column}`);
  const returning = [...current, ...totals.by.map((column) => `found.${column} as former_${column}`)];
  const rows = `(select ${totals.by.join(', ')}, 1 as total from changed union all select ${former.join(', ')}, -1 from changed) rows`;
  return `with changed as (${update} returning ${returning.join(', ')}), ${applySql(totals, sumSql(totals, rows))} select`;
}

/** Computes the totals from scratch, because a replay inserts rows without counting them. */
export function totalAllSql({ name, totaledIn }: Table): string[] {
  return totaledIn ? [addSql(totaledIn, sumSql(totaledIn, `(select *, 1 as total from schema.${name}) rows`))] : [];
}

function sumSql({ by }: Totals, rows: string): string {
  const columns = by.join(', ');
  return `select ${columns}, sum(total) as total from ${rows} where (${columns}) is not null group by ${columns} having sum(total) <> 0`;
}

function addSql({ table, by }: Totals, differences: string): string {
  return `insert into schema.${table} (${by.join(', ')}, total) ${differences}
    on conflict (${by.join(', ')}) do update set total = ${table}.total + excluded.total`;
}

function applySql(totals: Totals, differences: string): string {
  const keyOf = (row: string) => totals.by.map((column) => `${row}.${column}`).join(', ');
  return `differences as (${differences}),
    emptied as (delete from schema.${totals.table} totals using differences
      where (${keyOf('totals')}) = (${keyOf('differences')}) and totals.total + differences.total = 0 returning differences.*),
    totaled as (${addSql(totals, '(table differences except table emptied)')})`;
}
