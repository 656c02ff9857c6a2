import DataLoader from 'dataloader';
import { packPosition } from '../../../events/position.ts';
import type { PageRange } from '../../../projections/pages.ts';

/** Loads pages of per-user or per-post lists. Requests for the same range of different lists are batched into one query. */
export interface PageLoader<Owner, Found> {
  load(owner: Owner, range: PageRange): Promise<Found>;
}

export function createPageLoader<Owner extends string, Found>(
  read: (owners: readonly Owner[], range: PageRange) => Promise<readonly Found[]>,
): PageLoader<Owner, Found> {
  const byRange = new Map<string, DataLoader<Owner, Found>>();
  return {
    load(owner, range) {
      const key = keyOf(range);
      let loader = byRange.get(key);
      if (loader === undefined) byRange.set(key, (loader = new DataLoader((owners) => read(owners, range))));
      return loader.load(owner);
    },
  };
}

function keyOf({ take, count, after, before, isOneWay }: PageRange): string {
  return [take, count, after && packPosition(after), before && packPosition(before), isOneWay].join(' ');
}
