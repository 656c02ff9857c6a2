import type { Notification } from './live.ts';
import type { User } from '../../model/fragments.generated.ts';

/** Similar notifications shown as one row. It has the fields of the newest one. */
export interface NotificationGroup extends Notification {
  readonly actors: User[];
}

/** Groups all likes of a post, all reposts of a post, and consecutive follows. A followed thread keeps only its newest entry. */
export function groupNotifications(pages: readonly (readonly Notification[])[]): NotificationGroup[][] {
  const groups = new Map<string, NotificationGroup>();
  const seen = new Set<string>();
  return pages.map((page) => {
    const rows: NotificationGroup[] = [];
    for (const each of page) {
      // A notification can arrive through both the subscription and a query.
      if (seen.has(each.id)) continue;
      seen.add(each.id);
      const last = rows.at(-1);
      const continuesGroup =
        each.kind === 'FOLLOW' && last?.kind === 'FOLLOW' && last.isNew === each.isNew && !last.isNewMember && !each.isNewMember;
      let row = each.group ? groups.get(each.group) : continuesGroup ? last : undefined;
      if (!row) rows.push((row = { ...each, actors: [] }));
      if (each.group) groups.set(each.group, row);
      if (each.kind !== 'THREAD') row.actors.push(each.actor);
    }
    return rows;
  });
}
