import type { UserId } from '../../../../events/ids.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { enqueueActivities } from '../../delivery/outbox/enqueue.ts';
import type { FederatingServices } from '../../server/services.ts';
import { findEndOfAnnouncement } from '../documents/suspension-flag.ts';
import { suspensionPublisher, suspensionUpdate } from './publisher.ts';

const table = 'starling.federation_withdrawn_suspensions';
/** A server may since have fetched the flag again, from a cache or an older node. */
const repeatAfter = "interval '7 days'";
/** Mastodon's timer. After it, no server that saw the flag has an account left to save. */
const withdrawalMs = 30 * 24 * 3_600_000;

/** Tells other servers about the suspensions that are no longer announced. It reads only the current state, so it also catches up after a gap. */
export async function withdrawLongSuspensions(services: FederatingServices): Promise<void> {
  const { database, clock } = services;
  const suspended = await database.query<{ id: UserId }>({
    text: `select id from ${live}.absences join ${live}.users on id = user_id where state = 'suspended' and host is null
      and not exists (select from ${table} sent where sent.user_id = id and expires_at > now())`,
  });
  for (const { id } of suspended) {
    const endedMsAgo = clock.now() - (await findEndOfAnnouncement(services, id));
    if (endedMsAgo < 0 || endedMsAgo > withdrawalMs) continue;
    await enqueueActivities(services, suspensionPublisher, suspensionUpdate(id));
    await database.query({
      text: `insert into ${table} values ($1, now() + ${repeatAfter}) on conflict (user_id) do update set expires_at = excluded.expires_at`,
      values: [id],
    });
  }
}
