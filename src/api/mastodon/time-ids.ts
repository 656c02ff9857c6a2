import { placeOf, positionOf, positionOfNumber } from '../../events/position.ts';
import type { Position } from '../../events/position.ts';
import type { NetworkServices } from '../../network/model/context.ts';
import { live } from '../../network/model/live-schema.ts';

// Mastodon's status ids are milliseconds shifted left by 16 bits, so clients such as Mastodon.py paginate by date with ids that they compute. Starling's ids
// count up from 10^17, which as a time is 9 May 2018. An id far from those that the log has reached is therefore a time.

/** Smaller numbers, such as 0 and 1, just mean "from the start". */
const earliestTime = Date.UTC(1971, 0);
/** Places below this are ids without asking the log. As times they span less than five hours. */
const surelyPlaceMax = 2n ** 40n;

/** The time that a pagination id stands for, in milliseconds since the epoch. Undefined for Starling's own ids. */
export async function timeOfId(id: string | undefined, services: NetworkServices): Promise<number | undefined> {
  if (id === undefined || !/^\d{1,18}$/.test(id)) return undefined;
  const position = positionOfNumber(services.logId, id);
  if (position && placeOf(position) < surelyPlaceMax) return undefined;
  // Twice the tail, which may have been read from a server that is behind.
  if (position && position.commit <= 2 * ((await services.logTail())?.commit ?? 0)) return undefined;
  const time = Number(BigInt(id) >> 16n);
  return time >= earliestTime && time <= services.clock.now() ? time : undefined;
}

const upperHalf = 'place >= (low + high) / 2 and place < high order by place limit 1';

/** A binary search, since times rise with places and have no index. Everything up to `low` is older than `$1`, and nothing from `high` on. */
const lastPlaceBefore = `
  with recursive bounds (low, high) as (
    select 0::bigint, greatest((select max(place) from ${live}.posts), (select max(place) from ${live}.reposts)) + 1
    union all
    select case when probe.at < $1 then probe.place else low end, case when probe.at < $1 then high else (low + high) / 2 end
    from bounds left join lateral (
      (select place, created_at as at from ${live}.posts where not history and ${upperHalf})
      union all (select place, reacted_at from ${live}.reposts where ${upperHalf})
      order by place limit 1) probe on true
    where high - low > 1)
  select max(low) as place from bounds`;

/** The position of the last post or repost before `time`, or the start of the log if there is none. */
export async function lastPositionBefore(time: number, { database, logId }: NetworkServices): Promise<Position> {
  const [found] = await database.query<{ place: string }>({ name: 'last-place-before', text: lastPlaceBefore, values: [time] });
  return positionOf(logId, found!.place);
}
