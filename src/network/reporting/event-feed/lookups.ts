import type { EventLog } from '../../../events/event-log.ts';
import { userStreamOf } from '../../../events/ids.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/live-schema.ts';
import type { PostId } from '../../model/post-id.ts';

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
