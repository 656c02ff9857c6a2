import type { Order } from '../../../projections/pages.ts';
import { firstRowsOf, selectCandidates, selectCandidatesInline, type Batch } from './candidates-sql.ts';
import { noFilter, type FilterSql } from './filter.ts';
import { isShown } from './rules-sql.ts';

const recipient = 'wanted.recipient';

/** The SQL type of each parameter of a page. `below` and `above` are exclusive positions, and the rest from `kinds` on is the filter. */
const parameterTypes = {
  below: 'bigint',
  above: 'bigint',
  size: 'bigint',
  kinds: 'text[]',
  includesOrdinary: 'boolean',
  includesStrangers: 'boolean',
  actor: 'uuid',
  post: 'uuid',
  excluded: 'jsonb',
};

export type PageParameter = keyof typeof parameterTypes;
export const pageParameters = Object.keys(parameterTypes) as PageParameter[];

/** The row `wanted` in a `sharedStatement` with `pageParameters`. */
export const wantedPage = `(select asked.viewer as recipient,
  ${pageParameters.map((name) => `asked.${name}::${parameterTypes[name]} as ${name}`).join(', ')} offset 0) wanted`;

const filter: FilterSql = Object.fromEntries(pageParameters.map((name) => [name, `wanted.${name}`])) as Record<PageParameter, string>;

/**
 * Selects the notifications of `wantedPage`, in order.
 *
 * The candidates are merged before they are checked, so that the plan has each rule only once. The first batch has as many as the page.
 * PostgreSQL evaluates a recursive query on demand, so it reads another batch, twice as large, only while the rules leave the page short.
 */
export function selectPage(order: Order): string {
  const [start, bounds] =
    order === 'desc'
      ? ['wanted.below', { below: 'previous.place', above: 'wanted.above' }]
      : ['wanted.above', { below: 'wanted.below', above: 'previous.place' }];
  const batch: Batch = { recipient, filter, ...bounds, order, size: 'previous.size' };
  return `with recursive batches (place, kind, actor, post_id, notified_at, is_valid, details, size, ends_batch) as (
      select ${start}, null::text collate "C", null::uuid, null::uuid, null::bigint, false, null::json, wanted.size, true
      union all
      select next.* from batches previous cross join lateral (
        select *, 2 * previous.size, row_number() over (rows current row) = previous.size
        from (${selectCandidates(batch)} ${firstRowsOf(batch)}) merged) next
      where previous.ends_batch)
    select * from batches event where ${isShown(recipient, filter)} limit wanted.size`;
}

/** Selects the notification of `wanted.recipient` at `wanted.place`, if there is one. */
export function selectOne(groupThreads: boolean): string {
  const everything = noFilter(groupThreads);
  const batch: Batch = { recipient, filter: everything, below: 'wanted.place + 1', above: 'wanted.place - 1', order: 'asc', size: '1' };
  return `select * from (${selectCandidatesInline(batch, groupThreads)} offset 0) event where ${isShown(recipient, everything)} limit 1`;
}
