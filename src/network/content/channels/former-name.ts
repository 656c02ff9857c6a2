import { type UserId, userStreamOf } from '../../../events/ids.ts';
import { unpackPosition } from '../../../events/position.ts';
import { live } from '../../model/sql/live-schema.ts';
import { readEventAt, type EvidenceServices } from '../../model/read-event.ts';

const lastRenaming = (before: string): string =>
  `select max(place) from ${live}.profile_changes change where user_id = $1 and field = 'name' and change.place < ${before}`;

/** The name of a channel just before a log position. If that name has been erased, it is `fallback` or the present one. */
export async function findChannelName(sources: EvidenceServices, id: UserId, place: string, fallback?: string): Promise<string> {
  const [found] = await sources.database.query<{ name: string; changed: string | null }>({
    text: `select name, (${lastRenaming('$2')}) as changed from ${live}.channels where id = $1`,
    values: [id, place],
  });
  const event = found?.changed ? await readEventAt(sources, found.changed) : undefined;
  return (event?.type === 'ProfileChanged' && event.name) || (fallback ?? found?.name ?? '');
}

/**
 * Selects the positions at which a user may have lost a channel. `channel_departures` has only the last one, which a later ban or its end
 * replaces. `ended_relations` has them all, among others, but does not say which channel they concern.
 */
export const possibleDepartures = (channel: string, user: string): string =>
  `select ended.place from ${live}.ended_relations ended where ended.user_id = ${user} and ended.place > greatest(
      (select place from ${live}.channels lost where lost.id = ${channel}),
      (select place from ${live}.acceptances joined where (joined.followee, joined.follower) = (${channel}, ${user})),
      (select max(place) from ${live}.channel_notifications sent
        where (sent.recipient, sent.channel_id, sent.kind) = (${user}, ${channel}, 'CHANNEL_INVITATION')))`;

/** Stopping early only yields an older name. */
const departureReadsMax = 100;

/** Returns a departure before `last` if the user has stayed out since then, and the channel was renamed in between. */
export async function findEarlierDeparture(
  { database, evidenceLog: log }: EvidenceServices,
  id: UserId,
  userId: UserId,
  last: string,
): Promise<string | undefined> {
  const candidates = await database.query<{ place: string }>({
    text: `${possibleDepartures('$1', '$2')} and ended.place < (${lastRenaming('$3')}) order by ended.place limit ${departureReadsMax}`,
    values: [id, userId, last],
  });
  for (const { place } of candidates) if ((await log.commitAt(unpackPosition(log.id, place)))?.stream === userStreamOf(id)) return place;
  return candidates[departureReadsMax - 1]?.place;
}
