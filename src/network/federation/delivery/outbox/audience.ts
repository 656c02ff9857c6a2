import type { Queryable } from '../../../../projections/postgres/database.ts';
import type { PostId } from '../../../model/values/post-id.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { isInactive } from '../../../visibility/accounts-sql.ts';
import { canViewPost } from '../../../visibility/sql.ts';
import type { FederatingServices } from '../../server/services.ts';
import type { UserId } from '../../../../events/ids.ts';
import { endFollowsIfShutOut } from './suspended-followers.ts';
import { hasCollected } from './checkpoint.ts';
import { blocksHost, excludesAccount } from '../../../graph/domain-blocks/queries.ts';

// Another server shows a followers-only post to everyone whom it counts as a follower. It must therefore not get the post while it may still
// count someone whom this site has shut out.

const collectorWaitMs = 2_000;
const collectorPollMs = 50;

/** Whether a user of the host may see the post now. */
export async function hasReader(db: Queryable, host: string, postId: PostId): Promise<boolean> {
  const text = `select from ${live}.posts, lateral (
      select follower as id from ${live}.follows join ${live}.remote_actors on user_id = follower where followee = author_id and server = $1
      union all select parent_author_id
      union all select users.id from ${live}.mentions join ${live}.users using (user_key) where post_id = posts.id) candidate
    join ${live}.remote_actors on user_id = candidate.id
    where posts.id = $2 and server = $1 and not ${isInactive('candidate.id')} and ${canViewPost('candidate.id')}
      and not ${blocksHost('posts.author_id', '$1')} limit 1`;
  return (await db.query({ name: 'has-remote-reader', text, values: [host, postId] })).length > 0;
}

/**
 * Call this after reading a followers-only post. The result tells whether a server may still count someone whom the author's site had shut out by
 * then. Such a follower is first suspended or on a blocked domain, then removed in the log, and then in the queue, so the checks follow that order.
 */
export async function watchFormerFollowers(
  services: FederatingServices,
  author: UserId,
): Promise<(db: Queryable, host: string) => Promise<boolean>> {
  // A server needs no news about an account that it has suspended itself.
  const shutOut = await services.database.query<{ id: UserId; server: string }>({
    name: 'shut-out-followers',
    text: `select follower as id, server from ${live}.follows join ${live}.remote_actors on user_id = follower
      where followee = $1 and ((not is_suspended_at_home and ${isInactive('follows.follower')}) or ${excludesAccount('$1::uuid', 'follows.follower')})`,
    values: [author],
  });
  const [byHost, isCollected] = [Map.groupBy(shutOut, ({ server }) => server), await waitForCollector(services)];
  return async (db, host) => {
    for (const { id } of byHost.get(host) ?? []) await endFollowsIfShutOut(services, id);
    if (byHost.has(host) || !isCollected) return true;
    const text = 'select from starling.federation_deliveries where host = $1 and sender = $2 and ends_follow limit 1';
    return (await db.query({ name: 'follow-is-ending', text, values: [host, author] })).length > 0;
  };
}

async function waitForCollector(services: FederatingServices): Promise<boolean> {
  const [tail, deadline] = [(await services.logTail())!, services.clock.monotonicMs() + collectorWaitMs];
  while (!(await hasCollected(services, tail))) {
    if (services.clock.monotonicMs() > deadline) return false;
    await services.clock.sleep(collectorPollMs);
  }
  return true;
}

/** The URIs of a user's followers on one server, in a stable order. */
export async function listFollowersOn(db: Queryable, userId: UserId, host: string): Promise<string[]> {
  const text = `select uri from ${live}.follows join ${live}.remote_actors on user_id = follower where followee = $1 and server = $2 order by follows.place`;
  return (await db.query<{ uri: string }>({ name: 'followers-on-server', text, values: [userId, host] })).map(({ uri }) => uri);
}
