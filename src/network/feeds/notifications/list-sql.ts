import type { Order } from '../../../projections/pages.ts';
import { firstRowsOf, selectCandidates, selectCandidatesInline, type Batch } from './candidates-sql.ts';
import { filterParameters, noFilter } from './filter.ts';
import { isShown } from './rules-sql.ts';

/**
 * Selects a page of the user `$3`, between the positions `$1` and `$2` and with `filterParameters`.
 *
 * The candidates are merged before they are checked, so that the plan has each rule only once. The first batch has as many as the page.
 * PostgreSQL evaluates a recursive query on demand, so it reads another batch, twice as large, only while the rules leave the page short.
 */
export function selectPage(order: Order, limit: string): string {
  const [start, bounds] =
    order === 'desc' ? ['$1', { below: 'previous.place', above: '$2::bigint' }] : ['$2', { below: '$1::bigint', above: 'previous.place' }];
  const batch: Batch = { recipient: '$3::uuid', filter: filterParameters, ...bounds, order, size: 'previous.size' };
  return `with recursive batches (place, kind, actor, post_id, notified_at, is_valid, details, size, ends_batch) as (
      select ${start}::bigint, null::text collate "C", null::uuid, null::uuid, null::bigint, false, null::json, ${limit}::bigint, true
      union all
      select next.* from batches previous cross join lateral (
        select *, 2 * previous.size, row_number() over (rows current row) = previous.size
        from (${selectCandidates(batch)} ${firstRowsOf(batch)}) merged) next
      where previous.ends_batch)
    select * from batches event where ${isShown(batch.recipient, filterParameters)} limit ${limit}`;
}

/** Selects the notification of `wanted.recipient` at `wanted.place`, if there is one. */
export function selectWanted(): string {
  const recipient = 'wanted.recipient';
  const batch: Batch = { recipient, filter: noFilter, below: 'wanted.place + 1', above: 'wanted.place - 1', order: 'asc', size: '1' };
  return `select * from (${selectCandidatesInline(batch)} offset 0) event where ${isShown(recipient, noFilter)} limit 1`;
}
