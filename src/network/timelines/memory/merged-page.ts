import type { PageRange } from '../../../projections/pages.ts';
import type { PostEntry } from '../pushes/entries/post-entry.ts';
import { placeOf, placeOfEntry } from './entry-lists.ts';
import type { EntryLists } from './entry-lists.ts';

/** Entries of a page, the newest first. */
export interface IndexedPage {
  readonly entries: readonly PostEntry[];
  readonly hasNextPage: boolean;
  readonly hasPreviousPage: boolean;
}

export type IndexedRange = Omit<PageRange, 'take'>;

type Shows = (entry: PostEntry) => boolean;

/** What some owners have, as one timeline. Undefined if entries that have been dropped would be part of it. */
export function mergePage(
  lists: EntryLists,
  owners: Int32Array,
  shows: Shows,
  { count, after, before }: IndexedRange,
): IndexedPage | undefined {
  const below = after === undefined ? Infinity : placeOf(after);
  const end = before === undefined ? -1 : placeOf(before);
  const entries = newestOf(lists, owners, shows, { below, end, count: count + 1 });
  const oldest = entries.length > count ? placeOfEntry(entries.at(-1)!) : end;
  if (lists.lacksAnyAfter(oldest, owners)) return undefined;
  return {
    entries: entries.slice(0, count),
    hasNextPage: entries.length > count,
    hasPreviousPage: after !== undefined && hasAnyFrom(below, lists, owners, shows),
  };
}

/** Those between two places. Whose newest entry is older than all that was found costs one comparison. */
function newestOf(
  lists: EntryLists,
  owners: Int32Array,
  shows: Shows,
  range: { readonly below: number; readonly end: number; readonly count: number },
): PostEntry[] {
  const found: PostEntry[] = [];
  let { end } = range;
  const { newest } = lists;
  for (const owner of owners) {
    // An owner without entries may have none here.
    if (!(newest[owner]! > end)) continue;
    const owned = lists.of(owner);
    for (let at = countBelow(owned, range.below) - 1; at >= 0; at -= 1) {
      const entry = owned[at]!;
      if (placeOfEntry(entry) <= end) break;
      if (!shows(entry)) continue;
      insert(found, entry);
      if (found.length > range.count) found.pop();
      if (found.length === range.count) end = placeOfEntry(found.at(-1)!);
    }
  }
  return found;
}

function hasAnyFrom(place: number, lists: EntryLists, owners: Int32Array, shows: Shows): boolean {
  for (const owner of owners) {
    if (!(lists.newest[owner]! >= place)) continue;
    const owned = lists.of(owner);
    for (let at = owned.length - 1; at >= 0 && placeOfEntry(owned[at]!) >= place; at -= 1) if (shows(owned[at]!)) return true;
  }
  return false;
}

/** How many of the entries, which stand in the order of the log, are older than `place`. */
function countBelow(entries: readonly PostEntry[], place: number): number {
  if (place === Infinity) return entries.length;
  let [low, high] = [0, entries.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (placeOfEntry(entries[middle]!) < place) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** `entries`: the newest first. */
function insert(entries: PostEntry[], entry: PostEntry): void {
  let at = entries.length;
  const place = placeOfEntry(entry);
  for (; at > 0 && placeOfEntry(entries[at - 1]!) < place; at -= 1) entries[at] = entries[at - 1]!;
  entries[at] = entry;
}
