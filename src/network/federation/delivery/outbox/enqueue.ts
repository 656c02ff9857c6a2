import { limits } from '../../../../config/limits.ts';
import { packEventPosition } from '../../../../events/position.ts';
import type { Queryable } from '../../../../projections/postgres/database.ts';
import { hasChosen } from '../../../identity/privacy/table.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { isInactive } from '../../../visibility/accounts-sql.ts';
import type { FederatingServices } from '../../server/services.ts';
import type { Logged, Outgoing, Publisher } from './publisher.ts';
import { peerKeptMs } from './queue.ts';
import type { Progress } from './progress.ts';
import { shortHash } from '../../stores/actors/commands.ts';
import { hostOf } from '../../protocol/document.ts';

export type Queued = Outgoing<unknown> &
  Pick<Logged, 'place' | 'time'> & {
    readonly publisher: string;
    /** It may have been delivered before the queue was lost. */
    readonly isRepeated?: boolean;
    /** It is queued only so that its message counts as not delivered. */
    readonly isExpired?: boolean;
  };

const ms = (duration: number): string => `interval '${duration} ms'`;

// Recipients never leave PostgreSQL, so a gateway's memory does not grow with the number of followers.
const text = `
  with outgoing as materialized (
    select * from rows from (json_to_recordset($1) as (sender uuid, publisher text, job text, topic text, "to" uuid[], host text, inbox text,
        broadcast text, "isRetraction" boolean, "endsFollow" boolean, "objectCreatedAt" float8, "messageId" uuid, "isRepeated" boolean,
        "isExpired" boolean, "isState" boolean, "postId" uuid, place bigint, time float8))
      with ordinality as outgoing (sender, publisher, job, topic, addressees, given_host, given_inbox, broadcast, is_retraction, ends_follow,
        object_created_at, message_id, is_repeated, is_expired, is_state, post_id, place, time, number)
    where sender is null or exists (select from ${live}.users
      where id = sender and host is null and (is_retraction or not ${hasChosen('users.id', 'localOnly')}) offset 0)),
  recipients as materialized (
    select number, server as host, case when broadcast is null then inbox else coalesce(shared_inbox, inbox) end as inbox,
      min(shared_inbox) as shared_inbox, bool_or(not is_follower) as is_addressed
    from outgoing, lateral (
      select unnest(addressees) as id, false as is_follower
      union all select follower, true from ${live}.follows where broadcast is not null and followee = sender and follows.place < outgoing.place) wanted,
      lateral (select * from ${live}.remote_actors where user_id = wanted.id offset 0) actor
    where is_retraction or (is_state and is_follower) or not ${isInactive('wanted.id')} group by 1, 2, 3),
  everyone as (
    select number, host, inbox, is_addressed from recipients
    union all select number, given_host, given_inbox, true from outgoing where given_inbox is not null
    union all select number, host, inbox, false from outgoing join starling.federation_reach reach on user_id = sender
      where broadcast = 'everyone' and (number, host) not in (select number, host from recipients)),
  wanted as (
    select host, inbox, outgoing.*, case when is_state then max(number) over (partition by host, sender, publisher, job, is_state) end as latest
    from everyone join outgoing using (number) left join starling.federation_peers peer using (host),
      lateral (select failing_since + ${ms(limits.federationRetryMs)} as dead_at) state
    where case when is_retraction then to_timestamp(object_created_at / 1000) > least(dead_at, suspended_at) when is_addressed then false
        when is_state then (select to_timestamp(created_at / 1000.0) from ${live}.posts where id = post_id) > least(dead_at, suspended_at)
        else dead_at < now() end is not true
      and (is_repeated is not true or time >= coalesce(($2::jsonb ->> host)::float8, $3))),
  deliveries as materialized (
    select gen_random_uuid() as id, *, case when is_expired then now() when ends_follow then 'infinity'
      when is_retraction or is_state then now() + ${ms(limits.federationRetractionMs)} else now() + ${ms(limits.federationRetryMs)} end as expires_at
    from wanted where (number < latest) is not true),
  queued as (
    insert into starling.federation_deliveries
      (id, host, place, number, inbox, sender, publisher, job, topic, is_retraction, ends_follow, is_state, post_id, created_at, expires_at)
    select id, host, place, number, inbox, sender, publisher, job, topic, is_retraction is true, ends_follow is true, is_state is true, post_id,
      to_timestamp(time / 1000), expires_at
    from deliveries),
  -- State is written when it is sent, so one delivery covers any number of changes.
  replaced as (
    delete from starling.federation_deliveries where id in (select id from starling.federation_deliveries
      where is_state and (host, sender, topic, publisher, job) in (select host, sender, topic, publisher, job from deliveries where is_state)
      for update skip locked) returning id),
  tracked as (insert into starling.federation_undelivered select id, message_id, sender, host from deliveries where message_id is not null),
  -- What a new activity waits for may have become obsolete, so it is tried again at once.
  woken as (
    update starling.federation_deliveries set retry_at = null where id in (select id from starling.federation_deliveries
      where retry_at is not null and (host, sender, topic) in (select host, sender, topic from deliveries)
        and id not in (select id from replaced) for update skip locked)),
  reached as (
    insert into starling.federation_reach select distinct on (sender, host) sender, host, coalesce(shared_inbox, inbox)
    from recipients join outgoing using (number) where sender is not null and is_retraction is not true on conflict do nothing returning 1)
  insert into starling.federation_peers as peer (host, due_at, expires_at)
  select host, now(), greatest(now() + ${ms(peerKeptMs)}, max(expires_at)) from deliveries
  -- The reach is written before the hosts are locked, as in the collector's transaction, so that the two cannot deadlock.
  where (select count(*) from reached) >= 0 group by host order by host
  on conflict (host) do update
  set due_at = greatest(least(peer.due_at, now()), peer.paused_until), expires_at = greatest(peer.expires_at, excluded.expires_at)`;

/** `progress` decides which servers get the repeated activities. */
export async function insertDeliveries(db: Queryable, queued: readonly Queued[], progress?: Progress): Promise<void> {
  if (queued.length === 0) return;
  const rows = queued.map((each) => {
    const job = JSON.stringify(each.job);
    // Nothing replaces a retraction.
    const isState = each.isState && !each.isRetraction;
    return { topic: shortHash(each.publisher + job), ...each, job, isState, host: each.inbox && hostOf(each.inbox) };
  });
  const behind = JSON.stringify(Object.fromEntries(progress?.behind ?? []));
  await db.query({ name: 'insert-deliveries', text, values: [JSON.stringify(rows), behind, progress?.until ?? 0] });
}

/** Queues activities that follow from no event, such as the answer to a request. */
export async function enqueueActivities<Job>(
  services: FederatingServices,
  { name }: Publisher<Job>,
  ...outgoing: readonly Outgoing<Job>[]
): Promise<void> {
  const place = packEventPosition(((await services.logTail())?.commit ?? 0) + 1, 0) - 1;
  await insertDeliveries(
    services.database,
    outgoing.map((each) => ({ ...each, publisher: name, place, time: services.clock.now() })),
  );
  services.federation.wakeUps.dispatchEvent(new Event('deliveries'));
}
