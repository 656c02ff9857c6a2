import { sharedLookup } from '../../server/shared-lookup.ts';
import type { Context } from '../../../model/context.ts';
import type { MessageRow } from '../../../messaging/direct-messages/queries/messages.ts';

export interface Undelivered {
  readonly host: string;
  readonly retrying: boolean;
}

// A first attempt that has not failed yet is no news.
const findUndelivered = sharedLookup<{ servers: Undelivered[] }, 'message'>(
  'undelivered-message',
  ['message'],
  `select coalesce(json_agg(found order by host), '[]') as servers from (
    select undelivered.host, every(delivery.id is not null) as retrying from starling.federation_undelivered undelivered
      left join starling.federation_deliveries delivery on delivery.id = delivery_id and delivery.expires_at > now()
      left join starling.federation_peers peer on peer.host = undelivered.host
    where message_id = asked.message::uuid and (delivery.id is null or attempts > 0 or failures > 0) group by 1) found`,
);

/** The servers that have not accepted a direct message. Only its sender is told. */
export async function listUndelivered({ services, viewerId }: Context, { id, sender }: MessageRow): Promise<readonly Undelivered[]> {
  if (services.federation === undefined || sender.id !== viewerId) return [];
  return (await findUndelivered(services.database, { message: id }))!.servers;
}
