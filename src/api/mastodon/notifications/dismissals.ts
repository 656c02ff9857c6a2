import type { Exclusion } from '../../../network/feeds/notifications/filter.ts';
import { createAppStateStore } from '../../../network/identity/oauth/app-state.ts';
import { groupKeyOf, parseGroupKey, type NotificationSource } from './group-key.ts';
import type { NumericIds } from '../../../events/numeric-ids.ts';
import { keyOfGroup } from '../../../network/feeds/notifications/groups/rule.ts';

/**
 * Dismissed notifications by id. The key "all", and a group key, hold the id up to which everything or that group was dismissed. The
 * website still shows them.
 */
export const dismissals = createAppStateStore<string>('dismissed');

export function isDismissed(row: NotificationSource, dismissed: ReadonlyMap<string, string>, ids: NumericIds): boolean {
  const id = ids.format(row.position);
  return dismissed.has(id) || ['all', groupKeyOf(row, ids)].some((key) => id <= (dismissed.get(key) ?? ''));
}

/** The dismissals of single notifications and of groups, in the form that a query can skip. */
export function toExclusions(dismissed: ReadonlyMap<string, string>, ids: NumericIds): Exclusion[] {
  return [...dismissed].flatMap(([key, id]): Exclusion[] => {
    const group = parseGroupKey(key);
    const position = group ? ids.parseBound(id) : ids.parse(key);
    if (position === undefined) return [];
    return [group ? { group: keyOfGroup(group), upTo: position } : { position }];
  });
}
