import type { RecordedCommit } from '../../../events/event-log.ts';
import type { DomainEvent } from '../../../events/event-types.ts';
import { lastPositionOf, positionParameter, type Position } from '../../../events/position.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { newlyMentioned } from '../../content/edits/events.ts';
import { findAppRecipients } from './apps/recipients.ts';
import { messageTime } from '../../messaging/direct-messages/events.ts';
import { postTime } from '../../model/post-id.ts';
import { addresseesOf } from '../timelines/subscriptions/delivery-event.ts';
import { pushTtlSeconds, hasSubscriptions } from './queue.ts';
import { streamOwner, type UserId } from '../../../events/ids.ts';
import { limits } from '../../../config/limits.ts';
import { live } from '../../model/live-schema.ts';
import { turnsOnNotifications } from '../../graph/follow-options/events.ts';
import { mayNotifyFollowers } from '../notifications/new-posts.ts';
import type { CreateSteps } from '../../model/jobs/log-consumer.ts';
import type { JobServices } from '../../model/jobs/job.ts';

/** The checkpoint does not advance while there are no subscriptions, so the first subscription moves it to the end of the log. */
export async function beginCollecting(database: Queryable, tail: Position | undefined): Promise<void> {
  if (tail === undefined) return;
  await database.query({
    text: `insert into starling.push_checkpoints values ($1, $2)
      on conflict (log_id) do update set place = excluded.place where not exists (select from starling.push_subscriptions)`,
    values: [tail.logId, positionParameter(tail)],
  });
}

type Recipients = readonly { readonly user: UserId; readonly place: string }[];

/** Queues a notification for each device that a new event may concern. */
export const steps: CreateSteps<readonly Recipients[]> = (services) => {
  const { log, database, clock, webPush } = services;
  return {
    // Most recipients follow from the events alone, and `findNewPosts` waits for the rest.
    after: [],
    resume: async () => ((await hasSubscriptions(database)) ? 'at-checkpoint' : 'paused'),
    async collect(commits) {
      const recent = commits.filter(({ time }) => time > clock.now() - pushTtlSeconds * 1_000);
      const addressed = recent.flatMap(({ commit, time, events }) =>
        events.flatMap((event, index) =>
          recipientsOf(event, time, log.namespace).map((user) => ({ user, place: positionParameter({ logId: log.id, commit, index }) })),
        ),
      );
      return [addressed, await findAppRecipients(services, log.id, recent), await findNewPosts(services, recent)];
    },
    save: (db, lists) =>
      db.query({
        name: 'collect-pushes',
        text: `with notified as (select user_id, place, bool_or(on_site) as on_site
            from (select *, true from unnest($1::uuid[], $2::bigint[]) union all select *, false from unnest($3::uuid[], $4::bigint[])
              union all select follower, post.place, true from unnest($5::uuid[], $6::bigint[]) as post (author, place)
                join ${live}.follow_options chosen on followee = post.author and option = 'notify' and chosen.place < post.place)
              as concerned (user_id, place, on_site) group by user_id, place)
          insert into starling.pushes (token_hash, place)
          select token_hash, notified.place from notified
          join starling.sessions using (user_id) join starling.push_subscriptions using (token_hash)
          where on_site or subscription ? 'app' order by notified.place for key share of push_subscriptions`,
        values: lists.flatMap((rows) => [plainArray(rows.map(({ user }) => user)), plainArray(rows.map(({ place }) => place))]),
      }),
    onSaved: () => webPush.wake(),
  };
};

/** The authors and positions of the posts about which followers may have asked to be notified. */
async function findNewPosts({ log, caughtUp }: JobServices, commits: readonly RecordedCommit[]): Promise<Recipients> {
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
