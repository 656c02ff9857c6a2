import type { EventLog } from '../../events/event-log.ts';
import type { StreamName } from '../../events/ids.ts';
import { readNumericIds } from '../../network/instance/rewinds/setting.ts';
import type { Handle } from '../../platform/handle.ts';
import type { CarriedOver } from './carry-over.ts';

/** Returns the URL paths of the posts that stay removed without the staff's decision. No page of the copy lists them. */
export async function locateStaffRemovals(
  log: EventLog,
  carriedOver: readonly CarriedOver[],
  accounts: ReadonlyMap<StreamName, Handle>,
): Promise<string[]> {
  const paths: string[] = [];
  for (const { stream, events } of carriedOver) {
    const postIds = new Set(events.flatMap((event) => (event.type === 'PostRemoved' && event.authority === 'STAFF' ? event.postId : [])));
    if (postIds.size === 0) continue;
    const numericIds = await readNumericIds(log);
    for await (const batch of log.read(stream))
      for (const { commit, events: stored } of batch)
        for (const [index, event] of stored.entries())
          if (event.type === 'PostCreated' && postIds.has(event.postId))
            paths.push(`/@${accounts.get(stream)}/${numericIds.format({ logId: log.id, commit, index })}`);
  }
  return paths;
}
