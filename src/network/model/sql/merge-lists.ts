import type { Order } from '../../../projections/pages.ts';

export interface Lists {
  /** Selects one row for each list, whose column `key` identifies it. */
  readonly keys: string;
  /** Selects the `place` of the rows of one list from an index. It ends with a WHERE clause. */
  readonly places: (key: string) => string;
}

/**
 * The recursive common table expression `merged`, whose column `place` has the places of all lists within `bounds`, in order, and then a null.
 * It costs one lookup per list, and one per row that the enclosing query reads. `mergeByPlace` cannot do this, because it needs to know the
 * number of lists.
 *
 * `places` holds the next place of each list. Each step returns the first of them, and replaces it with its successor.
 */
export function mergeLists({ keys, places }: Lists, bounds: string, order: Order): string {
  const [first, beyond] = order === 'desc' ? ['max', '<'] : ['min', '>'];
  const next = (key: string, condition: string) => `${places(key)} and ${bounds} and ${condition} order by place ${order} limit 1`;
  const successor = next('merged.keys[array_position(merged.places, merged.place)]', `place ${beyond} merged.place`);
  return `merged (place, places, keys) as (
    select ${first}(place), array_agg(place), array_agg(key) from (${keys}) wanted, lateral (${next('wanted.key', 'true')}) head
    union all
    select (select ${first}(place) from unnest(next.places) place), next.places, merged.keys
    from merged, lateral (select array_replace(merged.places, merged.place, (${successor})) as places offset 0) next
    where merged.place is not null)`;
}
