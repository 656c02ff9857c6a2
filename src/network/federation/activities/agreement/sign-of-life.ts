import type { UserId } from '../../../../events/ids.ts';
import { hasChosen } from '../../../identity/privacy/table.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { isInactive } from '../../../visibility/accounts-sql.ts';
import { profilePublisher } from '../profiles/publisher.ts';
import { enqueueActivities } from '../../delivery/outbox/enqueue.ts';
import { profileTopic } from '../../delivery/outbox/publisher.ts';
import { findServers } from '../../stores/peers/queries.ts';
import type { FederatingServices } from '../../server/services.ts';

// Once its deliveries have failed on seven days, Mastodon stops delivering to a site until it gets a signed activity from there. An Update of a
// profile changes nothing. It must be that of a member whom the server knows, because Mastodon discards any other before it checks the signature.

const text = `select member, user_id as other from ${live}.remote_actors, lateral (
    select follower as member from ${live}.follows where followee = user_id
    union all select followee from ${live}.follows where follower = user_id) pair
  where server = $1 and not (${isInactive('remote_actors.user_id')} or ${isInactive('pair.member')} or ${hasChosen('pair.member', 'localOnly')})
    and not exists (select from starling.federation_peers where host = $1 and delivered_at > now() - $2::float8 * interval '1 ms')
  limit 1`;

/** Sends one activity to each chosen server that shares a follow with this site, unless it has accepted one in the last `quietMs`. */
export async function sendSignsOfLife(services: FederatingServices, isChosen: (server: string) => boolean, quietMs: number): Promise<void> {
  for (const server of (await findServers(services.database)).filter(isChosen)) {
    const [pair] = await services.database.query<{ member: UserId; other: UserId }>({ text, values: [server, quietMs] });
    if (pair === undefined) continue;
    const update = { sender: pair.member, job: 'Update', topic: profileTopic, to: [pair.other], isState: true } as const;
    await enqueueActivities(services, profilePublisher, update);
  }
}
