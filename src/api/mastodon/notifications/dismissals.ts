import { toNumericId } from '../../../events/position.ts';
import { createAppStateStore } from '../../../network/identity/oauth/app-state.ts';
import { groupKeyOf, type NotificationSource } from './group-key.ts';

/**
 * Dismissed notifications by id. The key "all", and a group key, hold the id up to which everything or that group was dismissed. The
 * website still shows them.
 */
export const dismissals = createAppStateStore<string>('dismissed');

export function isDismissed(row: NotificationSource, dismissed: ReadonlyMap<string, string>): boolean {
  const id = toNumericId(row.position);
  return dismissed.has(id) || ['all', groupKeyOf(row)].some((key) => id <= (dismissed.get(key) ?? ''));
}
