import type { Clock } from '../../../platform/clock.ts';
import type { EventLog, RecordedCommit } from '../../../events/event-log.ts';
import type { DomainEvent } from '../../../events/event-types.ts';
import { comparePositions, lastPositionOf, positionParameter, unpackPosition, type Position } from '../../../events/position.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { newlyMentioned } from '../../content/edits/events.ts';
import { findAppRecipients, type AppPushPorts } from './apps/recipients.ts';
import { messageTime } from '../../messaging/direct-messages/events.ts';
import { postTime } from '../../model/post-id.ts';
import { addresseesOf } from '../timelines/subscriptions/delivery-event.ts';
import { pushTtlSeconds } from './queue.ts';
import { streamOwner, type UserId } from '../../../events/ids.ts';
import { limits } from '../../../config/limits.ts';
import { live } from '../../model/live-schema.ts';
import { turnsOnNotifications } from '../../graph/follow-options/events.ts';
import { mayNotifyFollowers } from '../notifications/new-posts.ts';

interface Ports extends AppPushPorts {
  readonly log: EventLog;
  readonly database: Queryable;
  readonly clock: Clock;
}

/** The checkpoint does not advance while there are no subscriptions, so the first subscription moves it to the end of the log. */
export async function beginCollecting(database: Queryable, tail: Position | undefined): Promise<void> {
  if (tail === undefined) return;
  await database.query({
    text: `insert into starling.push_checkpoints values ($1, $2)
      on conflict (log_id) do update set place = excluded.place where not exists (select from starling.push_subscriptions)`,
    values: [tail.logId, positionParameter(tail)],
  });
}

/** Queues a notification for each device that a new event may concern. Returns false if there are no subscriptions at all. */
export async function collect(ports: Ports, signal: AbortSignal): Promise<boolean> {
  const { log, database } = ports;
  const [found] = await database.query<{ place: string | null }>({
    name: 'push-checkpoint',
    text: 'select (select place from starling.push_checkpoints where log_id = $1) as place from starling.push_subscriptions limit 1',
    values: [log.id],
  });
  if (found === undefined) return false;
  const tail = (await log.tail())?.position;
  if (found.place === null || tail === undefined) await beginCollecting(database, tail);
  else await collectBetween(ports, unpackPosition(log.id, found.place), tail, signal);
  return true;
}

async function collectBetween(ports: Ports, checkpoint: Position, tail: Position, signal: AbortSignal): Promise<void> {
  // The log has lost its latest commits, or was restored from an older backup.
  if (comparePositions(checkpoint, tail) > 0) await advance(ports, checkpoint, tail, []);
  if (comparePositions(checkpoint, tail) >= 0) return;
  let from = checkpoint;
  for await (const commits of ports.log.subscribe(from, signal)) {
    const to = lastPositionOf(ports.log.id, commits.at(-1)!);
    if (!(await advance(ports, from, to, commits)) || comparePositions(to, tail) >= 0) return;
    from = to;
  }
}

/** Queues the rows and moves the checkpoint atomically, so each event is queued once. Returns false if another gateway moved it first. */
async function advance(ports: Ports, from: Position, to: Position, commits: readonly RecordedCommit[]): Promise<boolean> {
  const { log, database, clock } = ports;
  const recent = commits.filter(({ time }) => time > clock.now() - pushTtlSeconds * 1_000);
  const recipients = recent.flatMap(({ commit, time, events }) =>
    events.flatMap((event, index) =>
      recipientsOf(event, time, log.namespace).map((user) => ({ user, place: positionParameter({ logId: log.id, commit, index }) })),
    ),
  );
  const inApps = await findAppRecipients(ports, log.id, recent);
  const newPosts = await findNewPosts(ports, recent);
  const toColumns = (rows: typeof recipients) => [plainArray(rows.map(({ user }) => user)), plainArray(rows.map(({ place }) => place))];
  const moved = await database.query({
    name: 'collect-pushes',
    text: `with moved as (update starling.push_checkpoints set place = $3 where log_id = $1 and place = $2 returning place),
      notified as (select user_id, place, bool_or(on_site) as on_site
        from (select *, true from unnest($4::uuid[], $5::bigint[]) union all select *, false from unnest($6::uuid[], $7::bigint[])
          union all select follower, post.place, true from unnest($8::uuid[], $9::bigint[]) as post (author, place)
            join ${live}.follow_options chosen on followee = post.author and option = 'notify' and chosen.place < post.place)
          as concerned (user_id, place, on_site) group by user_id, place),
      queued as (insert into starling.pushes (token_hash, place)
        select token_hash, notified.place from notified
        join starling.sessions using (user_id) join starling.push_subscriptions using (token_hash)
        where (on_site or subscription ? 'app') and exists (select from moved) order by notified.place for key share of push_subscriptions)
      select place from moved`,
    values: [
      log.id,
      positionParameter(from),
      positionParameter(to),
      ...toColumns(recipients),
      ...toColumns(inApps),
      ...toColumns(newPosts),
    ],
  });
  return moved.length > 0;
}

/** The authors and positions of the posts about which followers may have asked to be notified. */
async function findNewPosts({ log, caughtUp }: Ports, commits: readonly RecordedCommit[]): Promise<{ user: UserId; place: string }[]> {
  // Those followers come from the read model, so it must have every such request before the checkpoint passes it.
  const request = commits.findLast(({ events }) => events.some(turnsOnNotifications));
  if (request && !(await caughtUp.waitFor(['network'], lastPositionOf(log.id, request), limits.caughtUpTimeoutMs, true)))
    throw new Error('the read model is behind');
  return commits.flatMap(({ stream, commit, time, events }) => {
    const user = streamOwner(stream);
    return events.flatMap((event, index) =>
      user && mayNotifyFollowers(event, user, time) ? { user, place: positionParameter({ logId: log.id, commit, index }) } : [],
    );
  });
}

/** A post or message that was written long before its commit is imported, and notifies nobody. */
export function recipientsOf(event: DomainEvent, committedAt: number, namespace: string): readonly UserId[] {
  if (event.type === 'MessageSent') return messageTime(event.messageId, committedAt) === committedAt ? event.to : [];
  // Only the read model knows whether this is a follow request.
  if (event.type === 'UserFollowed') return [event.followeeId];
  if (event.type === 'PostEdited') return newlyMentioned(event, namespace);
  return event.type === 'PostCreated' && postTime(event.postId, committedAt) === committedAt ? addresseesOf(event, namespace) : [];
}
