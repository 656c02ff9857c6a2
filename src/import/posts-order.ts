import { suggestDateColumn } from './columns/dates.ts';
import { compareIds, type LinkColumns, type Links, parseFileId } from './links.ts';
import { type Layout, readRows } from './text/layout.ts';

interface Table {
  readonly path: string;
  readonly layout: Layout;
  readonly links?: LinkColumns | undefined;
}

/** A pinned post may be out of order. With random ids, half of the rows are. */
const misplacedShareMax = 0.1;

const isNumeric = (id: string | undefined): id is string => id !== undefined && /^\d+$/.test(id);

/** Later posts have greater ids, so descending ids mean newest first. Rows with the same date can be in any order. */
export async function areNewestFirst({ path, layout, links }: Table, dateColumn: number | undefined): Promise<boolean> {
  if (links === undefined) return false;
  const dateName = suggestDateColumn(layout);
  const dateAt = dateColumn ?? layout.header!.findIndex((name) => name.trim() === dateName);
  let previous: { readonly id: string; readonly date: string | undefined } | undefined;
  const all = { up: 0, down: 0 };
  const acrossDates = { up: 0, down: 0 };
  for await (const { rows } of readRows(path, layout)) {
    for (const row of rows) {
      const id = parseFileId(row[links.id]);
      if (!isNumeric(id)) continue;
      if (previous !== undefined) {
        const direction = compareIds(id, previous.id) < 0 ? 'down' : 'up';
        all[direction]++;
        if (row[dateAt] !== previous.date) acrossDates[direction]++;
      }
      previous = { id, date: row[dateAt] };
    }
  }
  return [all, acrossDates].some(({ up, down }) => down > 0 && up <= (up + down) * misplacedShareMax);
}

/** Reversing is not enough, because a reply can have the same date as its parent. A row without a numeric id stays with its neighbor. */
export function toOldestFirst<Row extends Links>(newestFirst: readonly Row[]): Row[] {
  let key = '';
  return newestFirst
    .toReversed()
    .map((row) => ({ row, key: (key = isNumeric(row.id) ? row.id : key) }))
    .toSorted((one, other) => (one.key === other.key ? 0 : compareIds(one.key, other.key)))
    .map(({ row }) => row);
}
