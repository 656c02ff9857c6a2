import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import { packEventPosition } from '../../../events/position.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { hasChosen } from '../../identity/privacy/table.ts';
import { live } from '../../model/live-schema.ts';
import { isInactive } from '../../visibility/accounts-sql.ts';
import type { FederatingServices } from '../server/services.ts';
import type { Logged, Outgoing, Publisher } from './publisher.ts';

export type Queued = Outgoing<unknown> & Pick<Logged, 'place' | 'time'> & { readonly publisher: string };

const isDead = (host: string): string => `exists (select from starling.federation_peers peer
  where peer.host = ${host} and failing_since < now() - interval '${limits.federationRetryMs} ms')`;

// Recipients never leave PostgreSQL, so a gateway's memory does not grow with the number of followers.
const text = `
  with outgoing as materialized (
    select * from rows from (json_to_recordset($1)
        as (sender uuid, publisher text, job text, "to" uuid[], broadcast text, "isRetraction" boolean, place bigint, time float8))
      with ordinality as outgoing (sender, publisher, job, addressees, broadcast, is_retraction, place, time, number)
    where sender is null or exists (select from ${live}.users
      where id = sender and host is null and (is_retraction or not ${hasChosen('users.id', 'localOnly')}) offset 0)),
  recipients as materialized (
    select distinct number, server as host, case when broadcast is null then inbox else coalesce(shared_inbox, inbox) end as inbox, shared_inbox
    from outgoing, lateral (
      select unnest(addressees) as id, false as is_follower
      union all select follower, true from ${live}.follows where broadcast is not null and followee = sender and follows.place < outgoing.place) wanted,
      lateral (select * from ${live}.remote_actors where user_id = wanted.id offset 0) actor
    where (is_retraction or not ${isInactive('wanted.id')}) and not (is_follower and ${isDead('server')})),
  earlier as (
    select number, host, inbox from outgoing join starling.federation_reach reach on user_id = sender
    where broadcast = 'everyone' and (number, host) not in (select number, host from recipients) and not ${isDead('reach.host')}),
  queued as (
    insert into starling.federation_deliveries (host, place, number, inbox, sender, publisher, job, is_retraction, created_at, expires_at)
    select host, place, number, inbox, sender, publisher, job, coalesce(is_retraction, false), to_timestamp(time / 1000),
      now() + interval '${limits.federationRetryMs} ms'
    from (select number, host, inbox from recipients union table earlier) everyone join outgoing using (number) returning host),
  reached as (
    insert into starling.federation_reach select distinct on (sender, host) sender, host, coalesce(shared_inbox, inbox)
    from recipients join outgoing using (number) where sender is not null and is_retraction is not true on conflict do nothing)
  insert into starling.federation_peers as peer (host, due_at) select distinct host, now() from queued order by host
  on conflict (host) do update set due_at = greatest(least(peer.due_at, now()), peer.paused_until), expires_at = excluded.expires_at`;

export async function insertDeliveries(db: Queryable, queued: readonly Queued[]): Promise<void> {
  if (queued.length === 0) return;
  const rows = queued.map((each) => ({ ...each, job: JSON.stringify(each.job) }));
  await db.query({ name: 'insert-deliveries', text, values: [JSON.stringify(rows)] });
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

/** Notes that a remote user's server has a copy of a local user's content, so that it gets their deletions. */
export async function recordReach(db: Queryable, author: UserId, reader: UserId): Promise<void> {
  await db.query({
    name: 'record-reach',
    text: `insert into starling.federation_reach select $1, server, coalesce(shared_inbox, inbox) from ${live}.remote_actors
      where user_id = $2 on conflict do nothing`,
    values: [author, reader],
  });
}
