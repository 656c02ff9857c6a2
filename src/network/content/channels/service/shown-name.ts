import { type MaybePromise, when } from '../../../../platform/maybe-promise.ts';
import { hasRelationship } from '../../../graph/relationships/service.ts';
import type { Context } from '../../../model/context.ts';
import { live } from '../../../model/sql/live-schema.ts';
import { type ChannelRow, unknownChannelName } from '../../../model/values/channel.ts';
import { findChannelName, findEarlierDeparture } from '../former-name.ts';
import { findView } from './access.ts';

/** People who have lost an unlisted channel still reach it through their posts and notifications, but must not learn its later names. */
export function getShownName(context: Context, channel: ChannelRow): MaybePromise<string> {
  if (channel.access !== 'INVITATION' || channel.name === '') return channel.name;
  async function findFormerName(): Promise<string> {
    const place = await findLossOfAccess(context, channel);
    return place === null ? channel.name : findChannelName(context.services, channel.id, place, unknownChannelName);
  }
  return when(hasRelationship(context, channel.id, 'follows'), (isJoined) =>
    isJoined ? channel.name : context.loaders.once(`name of ${channel.id}`, findFormerName),
  );
}

/** The log position since which an unlisted channel has been hidden from the viewer, or null. A lapsed invitation leaves only its notification. */
export async function findLossOfAccess(context: Context, { id, access }: ChannelRow): Promise<string | null> {
  if (access !== 'INVITATION' || (await findView(context, id))) return null;
  const [found] = await context.services.database.query<{ place: string | null }>({
    text: `select coalesce((select place from ${live}.channel_departures where (channel_id, user_id) = ($1, $2)),
      (select min(place) from ${live}.channel_notifications where (channel_id, recipient) = ($1, $2))) as place`,
    values: [id, context.viewerId],
  });
  const last = found!.place;
  return last && ((await findEarlierDeparture(context.services, id, context.viewerId!, last)) ?? last);
}
