import type { EventLog, RecordedCommit } from '../../../events/event-log.ts';
import { userStreamOf } from '../../../events/ids.ts';
import type { UserId } from '../../../events/ids.ts';
import { unpackPosition } from '../../../events/position.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { findLinks } from './queries.ts';

// A consumer of events needs the external ids of deleted users too, in order to delete its own copies. They stay in the log until erased.

type Log = Pick<EventLog, 'id' | 'commitAt' | 'read'>;

/** Reads the log only for users who are deleted, or too new for the read model. */
export async function findExternalIds(
  { database, log }: { readonly database: Queryable; readonly log: Log },
  userIds: readonly UserId[],
): Promise<Map<UserId, string | null>> {
  const links = await findLinks(database, userIds);
  const found = new Map<UserId, string | null>();
  for (const [index, userId] of userIds.entries()) {
    const link = links[index];
    if (link === undefined) found.set(userId, await readExternalId(log, userId));
    else if (link.externalId !== null || link.place === null) found.set(userId, link.externalId);
    else found.set(userId, linkIn(await log.commitAt(unpackPosition(log.id, link.place)))?.externalId || null);
  }
  return found;
}

/** Needs no database, but reads the whole stream of a user who has no external id. */
export async function readExternalId(log: Log, userId: UserId): Promise<string | null> {
  for await (const commits of log.read(userStreamOf(userId))) {
    const link = commits.map(linkIn).find(Boolean);
    if (link) return link.externalId || null;
  }
  return null;
}

const linkIn = (commit: RecordedCommit | undefined) => commit?.events.find((event) => event.type === 'ExternalIdLinked');
