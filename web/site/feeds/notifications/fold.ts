import type { Notification } from './live.ts';
import type { User } from '../../model/fragments.generated.ts';

/** A line: the newest of several who did the same with the same post, or followed. */
export interface NotificationGroup extends Notification {
  readonly actors: User[];
}

/** Likes of one post make one line, whatever stands between them; so do reposts. Follows fold with their neighbours. What people wrote stays apart. */
export function foldNotifications(pages: readonly (readonly Notification[])[]): NotificationGroup[][] {
  const groups = new Map<string, NotificationGroup>();
  const seen = new Set<string>();
  return pages.map((page) => {
    const lines: NotificationGroup[] = [];
    for (const each of page) {
      // Pushed, and read too.
      if (seen.has(each.id)) continue;
      seen.add(each.id);
      const last = lines.at(-1);
      const goesOn = each.kind === 'FOLLOW' && last?.kind === 'FOLLOW' && last.isNew === each.isNew;
      let line = each.group ? groups.get(each.group) : goesOn ? last : undefined;
      if (!line) lines.push((line = { ...each, actors: [] }));
      if (each.group) groups.set(each.group, line);
      line.actors.push(each.actor);
    }
    return lines;
  });
}
