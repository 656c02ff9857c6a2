import type { EventLog } from '../../../events/event-log.ts';
import { userStreamOf, type UserId } from '../../../events/ids.ts';
import { unpackCommitNumber } from '../../../events/position.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PostId } from '../../model/values/post-id.ts';

export interface LookupPorts {
  readonly log: EventLog;
  /** Only speeds up lookups. Whatever it lacks is read from the log, so the feed never depends on how far the projections are. */
  readonly database?: Queryable | undefined;
}

export async function isPostOf({ log, database }: LookupPorts, authorId: UserId, id: PostId): Promise<boolean> {
  const rows = await database?.query({ text: `select from ${live}.entries where post_id = $1 and not reposted`, values: [id] });
  if (rows?.length) return true;
  for await (const batch of log.read(userStreamOf(authorId)))
    if (batch.some(({ events }) => events.some((event) => event.type === 'PostCreated' && event.postId === id))) return true;
  return false;
}

interface Link {
  readonly place: string;
  /** Null if the user is deleted. */
  readonly externalId: string | null;
}

/** Returns the users' external ids as of `checkpoint`, the last commit that the read model has applied. */
export async function findLinks(
  { log, database }: LookupPorts,
  userIds: readonly UserId[],
): Promise<{ checkpoint: number; links: Map<UserId | null, Link> }> {
  const rows = await database?.query<Link & { checkpoint: string | null; userId: UserId | null }>({
    name: 'links for the event feed',
    text: `select checkpoints.place as checkpoint, link.user_id as "userId", link.place, link.external_id as "externalId"
      from starling.checkpoints left join ${live}.external_users link on link.user_id = any($1::uuid[])
      where projection = '${live}' and log_id = $2`,
    values: [plainArray(userIds), log.id],
  });
  return { checkpoint: unpackCommitNumber(rows?.[0]?.checkpoint ?? '0'), links: new Map(rows?.map((row) => [row.userId, row])) };
}

/** Returns those of the users who have a forgotten handle as of `checkpoint`. */
export async function findForgetters(
  { log, database }: LookupPorts,
  userIds: readonly UserId[],
): Promise<{ checkpoint: number; userIds: ReadonlySet<UserId> }> {
  const rows = await database?.query<{ checkpoint: string | null; userIds: UserId[] }>({
    name: 'forgotten handles for the event feed',
    text: `select place as checkpoint,
        array(select user_id::text from ${live}.handles where user_id = any($1::uuid[]) and handle is null) as "userIds"
      from starling.checkpoints where projection = '${live}' and log_id = $2`,
    values: [plainArray(userIds), log.id],
  });
  return { checkpoint: unpackCommitNumber(rows?.[0]?.checkpoint ?? '0'), userIds: new Set(rows?.[0]?.userIds) };
}
