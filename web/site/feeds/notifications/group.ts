import type { Notification } from './live.ts';
import type { User } from '../../model/fragments.generated.ts';

/** Similar notifications shown as one row. It has the fields of the newest one. */
export interface NotificationGroup extends Notification {
  readonly actors: User[];
  /** The ids of a channel's consecutive new posts, newest first. */
  readonly newPostIds: string[];
}

/** Groups all likes of a post, all reposts of a post, consecutive follows, and consecutive posts in a channel. A followed thread keeps only its newest entry. */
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
      const continuesGroup = last?.kind === each.kind && last.isNew === each.isNew && isSeries(last, each);
      let row = each.group ? groups.get(each.group) : continuesGroup ? last : undefined;
      if (!row) rows.push((row = { ...each, actors: [], newPostIds: [] }));
      if (each.group) groups.set(each.group, row);
      if (each.kind === 'POST' && each.post) row.newPostIds.push(each.post.id);
      if (each.kind !== 'THREAD' && !row.actors.some(({ handle }) => handle === each.actor.handle)) row.actors.push(each.actor);
    }
    return rows;
  });
}

function isSeries(one: Notification, other: Notification): boolean {
  if (one.kind === 'FOLLOW') return !one.isNewMember && !other.isNewMember;
  const channelId = one.kind === 'POST' && one.post?.channel?.id;
  return Boolean(channelId) && channelId === other.post?.channel?.id;
}
