import type { Order } from '../../../projections/pages.ts';

/**
 * Merges queries that can each be read from an index in the order of `place`. A row is read only when the enclosing query asks for it, so
 * that query can apply one filter to all sources and stop at its own limit.
 *
 * The limit here is null, which means none. The planner cannot know that, so it merges instead of sorting, and does not copy the enclosing
 * filter into each source.
 */
export function mergeByPlace(sources: readonly string[], order: Order): string {
  const orderBy = `order by place ${order}`;
  return `select * from (${sources.map((source) => `(${source} ${orderBy})`).join(' union all ')}) sources ${orderBy} limit (select null::int)`;
}
