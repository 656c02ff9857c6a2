import { createAppStateStore } from '../../../network/identity/oauth/app-state.ts';
import { groupKeyOf, type NotificationSource } from './group-key.ts';
import type { NumericIds } from '../../../events/numeric-ids.ts';

/**
 * Dismissed notifications by id. The key "all", and a group key, hold the id up to which everything or that group was dismissed. The
 * website still shows them.
 */
export const dismissals = createAppStateStore<string>('dismissed');

export function isDismissed(row: NotificationSource, dismissed: ReadonlyMap<string, string>, ids: NumericIds): boolean {
  const id = ids.format(row.position);
  return dismissed.has(id) || ['all', groupKeyOf(row, ids)].some((key) => id <= (dismissed.get(key) ?? ''));
}
