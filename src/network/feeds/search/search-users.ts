import type { Handle } from '../../../platform/handle.ts';
import type { LogId, UserId } from '../../../events/ids.ts';
import { plainArray, textArray } from '../../../projections/postgres/database.ts';
import type { Session } from '../../../projections/postgres/database.ts';
import type { Popular } from './popular.ts';
import type { RankedResults } from './queries.ts';
import type { UserColumns, UserRow } from '../../model/user-row.ts';
import { initialsOfUser, wordsOfUser } from './tables.ts';
import { isInactive, isHidden, isLimited } from '../../visibility/accounts-sql.ts';
import { userColumns, userRow } from '../../model/user-row.ts';
import { bestMax, bestOf, readAt } from './queries.ts';
import { live } from '../../model/live-schema.ts';

interface UserSearch {
  readonly words: readonly string[];
  readonly handle: Handle | null;
  /** Also finds the user with exactly this handle if the viewer blocks or mutes them, so that the viewer can undo it. */
  readonly isLookup?: boolean;
}

/** Where no more people fit, all of them are ranked. */
const fewFitting = 1_000;

/** Where more fit, so many of the most followed are, and as many others: some may be hidden. */
const candidatesMax = 2 * bestMax;

/** `$1`: what to look for. */
const fits = `${wordsOfUser} @@ $1::tsquery`;

/** The exact handle comes first, then people whom the viewer follows, then the most followed. */
const best = 'exact desc, known desc, follower_count desc, handle';

/** Who fits among the followed, the exact handle and `$5`: the most followed, who may have another name by now. Nobody if that is null. */
const favoured = `array(
  select user_id from (
    select * from ${live}.user_words where $5::uuid[] is not null and user_id = any(
      $5::uuid[] || array(select followee from followed union all select id from ${live}.users where handle = $3)) offset 0
  ) candidates where ${fits})`;

/** `$6` is `UserSearch.isLookup`. */
const isLookedUp = `$6 and exact and not ${isInactive('found.user_id')} and (
  exists (select from ${live}.blocks where (blocker, blocked) = ($2::uuid, found.user_id))
  or exists (select from ${live}.mutes where (muter, muted) = ($2::uuid, found.user_id)))`;

/** `$2` is the viewer, and `$3` the handle. Those of `$4` fit. */
const ranking = `
  with followed as materialized (select followee from ${live}.follows where follower = $2::uuid)
  ${readAt} left join (
    select * from (
      select ${userColumns}, users.handle = $3 as exact, users.id in (select followee from followed) as known
      from ${live}.users where users.id = any($4::uuid[] || ${favoured}) order by ${best} offset 0
    ) found where (${isLookedUp}) or (not ${isHidden('$2::uuid', 'found.user_id')}
      and (known or found.user_id = $2::uuid or not ${isLimited('found.user_id')})) order by ${best} limit ${bestMax}
  ) rows on true order by ${best}`;

/**
 * Those with a word that begins like each of `words`, in the name or the handle. To sort a hundred thousand people takes a second. So where many fit, the best
 * are looked for among whom the viewer follows and the most followed of all, and any others fill the list.
 */
export async function searchUsers(
  session: Session,
  logId: LogId,
  viewer: UserId | null,
  { words, handle, isLookup = false }: UserSearch,
  popular: Popular,
): Promise<RankedResults<UserRow>> {
  const some = await findSome(session, words);
  const candidates =
    some.length > fewFitting
      ? [some, await popular.users(words)].map((ids) => plainArray(ids.slice(0, candidatesMax)))
      : [plainArray(some), null];
  const found = await session.query<{ read_at: string | null } & (UserColumns | { user_id: null })>({
    name: 'found-users',
    text: ranking,
    values: [beginningLike(words), viewer, handle ?? '', ...candidates, isLookup],
  });
  return bestOf(logId, found, (columns) => (columns.user_id === null ? [] : [userRow(columns)]));
}

/** Words have no character that would mean something here. */
const beginningLike = (words: readonly string[]) => words.map((word) => `'${word}':*`).join(' & ');

/** All who fit, or just more than few. The index of words reads all that begin so before it gives one; that of handles can stop, so it is asked first. */
async function findSome(session: Session, words: readonly string[]): Promise<UserId[]> {
  if (words.length === 0) return [];
  const initials = words.filter((word) => [...word].length <= 2);
  const longer = words.filter((word) => !initials.includes(word));
  const [hasLonger, hasInitials] = [longer.length > 0, initials.length > 0];
  const found = await session.query<{ id: UserId }>({
    name: `some-fitting-users ${hasLonger} ${hasInitials}`,
    text: `
      with by_handle as materialized (select id from ${live}.users where handle >= $2 and handle < $2 || '~' order by handle limit ${fewFitting + 1}),
        by_word as materialized (select user_id from ${live}.user_words
          where ${hasLonger ? fits : '$1::text is null'} and ${hasInitials ? `${initialsOfUser} @> $3::text[]` : '$3::text is null'})
      select id from by_handle where (select count(*) from by_handle) > ${fewFitting}
      union all select user_id from by_word limit ${fewFitting + 1}`,
    values: [hasLonger ? beginningLike(longer) : null, words.length === 1 ? words[0] : null, hasInitials ? textArray(initials) : null],
  });
  return found.map(({ id }) => id);
}
