import { generatedHandlePrefix, type Handle } from '../../../platform/handle.ts';
import type { LogId, UserId } from '../../../events/ids.ts';
import { plainArray, textArray, type Queryable } from '../../../projections/postgres/database.ts';
import type { PopularityCache } from './popular.ts';
import { userInitialsSql, userWordsSql, allUserWordsSql, hasProfileWords, profileWordsSql } from './tables.ts';
import { blocksDomainOf, isInactive, isHidden, isLimited } from '../../visibility/accounts-sql.ts';
import { userColumns, userRow, type UserColumns, type UserRow } from '../../model/rows/user-row.ts';
import { rankedResultsMax, toRankedResults, selectWithCheckpoint, type RankedResults } from './queries.ts';
import { live } from '../../model/sql/live-schema.ts';
import { hasChosen } from '../../identity/privacy/table.ts';

interface UserSearch {
  readonly words: readonly string[];
  readonly handle: Handle | null;
  /** The user whose former handle was typed. They match too, so that nobody can be found in their place. */
  readonly formerHolderId?: UserId | undefined;
  /** Also finds the user with exactly this handle if the viewer blocks or mutes them, so that the viewer can undo it. */
  readonly isLookup?: boolean;
  /** Also finds members by their bios and profile fields, after those who are found by name. */
  readonly includesProfiles?: boolean;
  /** Also finds the members who have left the directory by the mere beginning of a word. */
  readonly listsEveryone?: boolean;
}

/** Up to this many matches are all ranked. */
const rankAllMax = 1_000;

/** With more matches, this many popular users and as many others are ranked. It exceeds the result limit because some may be hidden. */
const candidatesMax = 2 * rankedResultsMax;

/** `$1` is the search query. */
const matchesQuery = `${userWordsSql} @@ $1::tsquery`;

/** The exact handle comes first, then users that the viewer follows, then the most followed. */
const rankOrder = 'exact desc, known desc, follower_count desc, handle';

/**
 * The matches among the viewer's followees, the exact handle and the popular users in `$5`, whose cached names may be stale. Empty if `$5`
 * is null.
 */
const preferred = `array(
  select user_id from (
    select * from ${live}.user_words where $5::uuid[] is not null and user_id = any(
      $5::uuid[] || array(select followee from followed union all select id from ${live}.users where handle = $3)) offset 0
  ) candidates where ${matchesQuery})`;

/** `$6` is `UserSearch.isLookup`. */
const isLookedUp = `$6 and exact and not ${isInactive('found.user_id')} and (
  exists (select from ${live}.blocks where (blocker, blocked) = ($2::uuid, found.user_id))
  or ${blocksDomainOf('$2::uuid', 'found.user_id')}
  or exists (select from ${live}.mutes where (muter, muted) = ($2::uuid, found.user_id)))`;

/** Strangers must know a whole word of a hidden member's name, or the alphabet would list them all. `$7` has the words, or is null. */
const isFindable = `($7::text[] is null or exact or not ${hasChosen('found.user_id', 'notSuggested')}
  or (select ${allUserWordsSql} && $7 from ${live}.user_words where user_words.user_id = found.user_id))`;

/** `$2` is the viewer, `$3` is the handle, and `$4` has the ids that are already known to match. */
const ranking = `
  with followed as materialized (select followee from ${live}.follows where follower = $2::uuid)
  ${selectWithCheckpoint} left join (
    select * from (
      select ${userColumns}, users.handle = $3 as exact, users.id in (select followee from followed) as known
      from ${live}.users where users.id = any($4::uuid[] || ${preferred}) order by ${rankOrder} offset 0
    ) found where (${isLookedUp}) or (not ${isHidden('$2::uuid', 'found.user_id')}
      and (known or found.user_id = $2::uuid or (not ${isLimited('found.user_id')} and ${isFindable}))) order by ${rankOrder} limit ${rankedResultsMax}
  ) rows on true order by ${rankOrder}`;

/**
 * Finds users whose name or handle has a prefix match for each of `words`. Sorting 100,000 users takes a second, so a search with many
 * matches ranks only the viewer's followees, the most followed users, and enough other matches to fill the list.
 */
export async function searchUsers(
  db: Queryable,
  logId: LogId,
  viewer: UserId | null,
  { words, handle, formerHolderId, isLookup = false, includesProfiles = false, listsEveryone = false }: UserSearch,
  popular: PopularityCache,
): Promise<RankedResults<UserRow>> {
  const matches = [...(formerHolderId ? [formerHolderId] : []), ...(await findMatches(db, words))];
  const candidates =
    matches.length > rankAllMax
      ? [matches, await popular.users(words)].map((ids) => plainArray(ids.slice(0, candidatesMax)))
      : [plainArray(matches), null];
  // One character is not enough, although the index has it as a word if it is an initial or in a script without spaces.
  const knownWords = listsEveryone ? null : textArray([...words.join('')].length > 1 ? words : []);
  const rank = async (ids: readonly (string | null)[]) => {
    const found = await db.query<{ read_at: string | null } & (UserColumns | { user_id: null })>({
      name: 'found-users',
      text: ranking,
      values: [prefixQuery(words), viewer, handle ?? '', ...ids, isLookup, knownWords],
    });
    return toRankedResults(logId, found, (columns) => (columns.user_id === null ? [] : [userRow(columns)]));
  };
  const byName = await rank(candidates);
  if (!includesProfiles || isLookup || byName.rows.length === rankedResultsMax) return byName;
  const others = (await findProfileMatches(db, words)).filter((id) => !matches.includes(id));
  if (others.length === 0) return byName;
  return { ...byName, rows: [...byName.rows, ...(await rank([plainArray(others), null])).rows].slice(0, rankedResultsMax) };
}

/** Omits remote users, and members who chose not to be listed. Short words must match in full, because they begin too many others. */
async function findProfileMatches(db: Queryable, words: readonly string[]): Promise<UserId[]> {
  if (words.length === 0) return [];
  const found = await db.query<{ id: UserId }>({
    name: 'fitting-profiles',
    text: `with described as materialized (select user_id from ${live}.user_words where ${hasProfileWords} and ${profileWordsSql} @@ $1::tsquery)
      select user_id as id from described
      where ((select host is null from ${live}.users where id = user_id) and not ${hasChosen('described.user_id', 'notSuggested')}) is true limit ${candidatesMax}`,
    values: [words.map((word) => (word.length <= 2 ? `'${word}'` : prefixQuery([word]))).join(' & ')],
  });
  return found.map(({ id }) => id);
}

/** Needs no escaping, because search words never contain tsquery syntax. */
export const prefixQuery = (words: readonly string[]) => words.map((word) => `'${word}':*`).join(' & ');

/**
 * Returns up to `rankAllMax + 1` matches. The handle index is tried first because a scan of it can stop early, whereas the word index
 * collects every match before it returns any.
 */
async function findMatches(db: Queryable, words: readonly string[]): Promise<UserId[]> {
  if (words.length === 0) return [];
  const initials = words.filter((word) => [...word].length <= 2);
  const longer = words.filter((word) => !initials.includes(word));
  // The handle index cannot skip the generated handles.
  const handleStart = words.length === 1 && !words[0]!.startsWith(generatedHandlePrefix.slice(0, words[0]!.length)) ? words[0] : null;
  const [hasLonger, hasInitials] = [longer.length > 0, initials.length > 0];
  const found = await db.query<{ id: UserId }>({
    name: `some-fitting-users ${hasLonger} ${hasInitials}`,
    text: `
      with by_handle as materialized (select id from ${live}.users where handle >= $2 and handle < $2 || '~' order by handle limit ${rankAllMax + 1}),
        by_word as materialized (select user_id from ${live}.user_words
          where ${hasLonger ? matchesQuery : '$1::text is null'} and ${hasInitials ? `${userInitialsSql} @> $3::text[]` : '$3::text is null'})
      select id from by_handle where (select count(*) from by_handle) > ${rankAllMax}
      union all select user_id from by_word limit ${rankAllMax + 1}`,
    values: [hasLonger ? prefixQuery(longer) : null, handleStart, hasInitials ? textArray(initials) : null],
  });
  return found.map(({ id }) => id);
}
