import type { EventLog } from '../../events/event-log.ts';
import { userStreamOf, type UserId } from '../../events/ids.ts';
import type { ListKind } from '../../network/federation/list-import/queries.ts';
import { live } from '../../network/model/live-schema.ts';
import { plainArray, type Queryable } from '../../projections/postgres/database.ts';
import { isImportCommandId } from '../authors.ts';

/**
 * Returns the handles that a member has unfollowed, unblocked or unmuted since their first import, as `KIND handle`. Accounts on other
 * servers are imported with ordinary commands, which `applyOnce` cannot recognize.
 */
export async function findUndoneAccounts(log: Pick<EventLog, 'read'>, database: Queryable, user: UserId): Promise<Set<string>> {
  const undone: [ListKind, UserId][] = [];
  let hasImported = false;
  for await (const commits of log.read(userStreamOf(user))) {
    for (const { metadata, events } of commits) {
      hasImported ||= metadata !== undefined && isImportCommandId(metadata.commandId);
      for (const event of hasImported ? events : []) {
        if (event.type === 'UserUnfollowed') undone.push(['FOLLOWS', event.followeeId]);
        else if (event.type === 'UserUnblocked') undone.push(['BLOCKS', event.blockedId]);
        else if (event.type === 'UserUnmuted') undone.push(['MUTES', event.mutedId]);
      }
    }
  }
  const rows = await database.query<{ entry: string }>({
    text: `select kind || ' ' || handle as entry from unnest($1::text[], $2::uuid[]) as undone (kind, id) join ${live}.users using (id)`,
    values: [plainArray(undone.map(([kind]) => kind)), plainArray(undone.map(([, id]) => id))],
  });
  return new Set(rows.map(({ entry }) => entry));
}
