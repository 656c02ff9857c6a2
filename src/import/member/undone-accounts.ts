import type { EventLog } from '../../events/event-log.ts';
import { userStreamOf, type UserId } from '../../events/ids.ts';
import type { ListKind } from '../../network/federation/activities/list-import/queries.ts';
import { live } from '../../network/model/sql/live-schema.ts';
import { plainArray, type Queryable } from '../../projections/postgres/database.ts';
import { UndoneSubjects } from '../sending/undone.ts';

const kinds: Readonly<Record<string, ListKind>> = { follow: 'FOLLOWS', block: 'BLOCKS', mute: 'MUTES' };

/**
 * Returns the handles that a member has unfollowed, unblocked or unmuted, as `KIND handle`. Accounts on other servers are imported with
 * ordinary commands, which do not pass through `applyOnce`.
 */
export async function findUndoneAccounts(log: Pick<EventLog, 'read'>, database: Queryable, user: UserId): Promise<Set<string>> {
  const found = new UndoneSubjects();
  for await (const commits of log.read(userStreamOf(user))) for (const commit of commits) found.apply(commit);
  const undone = [...found.subjects].map((subject) => subject.split(' ')).filter(([kind]) => Object.hasOwn(kinds, kind!));
  const rows = await database.query<{ entry: string }>({
    text: `select kind || ' ' || handle as entry from unnest($1::text[], $2::uuid[]) as undone (kind, id) join ${live}.users using (id)`,
    values: [plainArray(undone.map(([kind]) => kinds[kind!]!)), plainArray(undone.map(([, id]) => id!))],
  });
  return new Set(rows.map(({ entry }) => entry));
}
