import type { UserId } from '../../../events/ids.ts';
import { plainArray, type Queryable } from '../../../projections/postgres/database.ts';
import { doesFollow, isHidden, isLimited } from '../../visibility/accounts-sql.ts';
import { live } from '../../model/sql/live-schema.ts';
import { hasRequested } from '../../graph/follow-requests/queries.ts';
import { moderationRecord } from '../../moderation/record/table.ts';
import { hasChosen } from '../../identity/privacy/table.ts';
import { userColumns, userRow, type UserColumns, type UserRow } from '../../model/rows/user-row.ts';
import { isChannel } from '../../model/values/channel.ts';
import { hasCustomAudience } from '../../model/values/audience.ts';

// Each source reads a bounded number of rows, however large the site is. In all queries, `$1` is the viewer or null.

export interface Suggestion {
  readonly user: UserRow;
  readonly source: keyof typeof sources;
  /** Up to three of the viewer's followees who follow the suggested user. */
  readonly through: readonly UserId[];
}

/** How many recent follows are read for the viewer, and for each of those followees. */
const followsMax = 100;
/** How many recent posts are read to measure popularity. */
const postsMax = 2_000;
const candidatesMax = 500;
const moderationWindowMs = 30 * 86_400_000;

const latestFollows = (user: string) =>
  `select followee from ${live}.follows where follower = ${user} and not ${isChannel('followee')} order by place desc limit ${followsMax}`;
const followerCount = (user: string) => `(select follower_count from ${live}.users where users.id = ${user})`;

/** Each source selects rows of (id, score, through). Sources are queried in this order until there are enough suggestions. */
const sources = {
  INVITER: `select inviter_id as id, 0 as score, '{}'::text[] as through from ${live}.inviters where user_id = $1`,

  // Users followed by several followees rank first. Large accounts are weighted down, because almost everyone has a path to them.
  FRIENDS: `
    select id, (ways > 1)::int + ways / ln(10 + ${followerCount('found.id')}) as score, through from (
      select next.followee as id, count(*) as ways, (array_agg(friend.followee))[1:3]::text[] as through
      from (select * from (${latestFollows('$1')}) latest where not ${isHidden('$1', 'latest.followee')} offset 0) friend
      cross join lateral (${latestFollows('friend.followee')}) next
      where next.followee not in (select followee from ${live}.follows where follower = $1)
      group by 1 order by ways desc, id limit ${candidatesMax}) found`,

  // As in `--operators`, a handle means the only account that has ever had it.
  CHOSEN: `
    select id, -min(number) as score, '{}'::text[] as through from (
      select (array_agg(id))[1] as id, number from unnest($4::uuid[]) with ordinality as chosen (name_id, number), lateral (
        select id from ${live}.users where id = chosen.name_id union select user_id from ${live}.handles where name_id = chosen.name_id) holders
      group by number having count(*) = 1) found group by id`,

  // The score counts distinct users, so posting often or replying to oneself does not raise it. Replies and mentions without a like or
  // repost are ignored, because they may be abusive.
  POPULAR: `
    with newest as materialized (
      select id as post_id, author_id, parent_author_id, like_count + repost_count as marks from ${live}.posts where not unlisted and not history order by place desc limit ${postsMax})
      select id, points + ln(1 + ${followerCount('found.id')}) as score, '{}'::text[] as through from (
        select id, sum(points) as points from (
          select author_id as id, max(marks) as points from newest
          where marks > 0 or (select post_id from ${live}.post_patterns where post_id = newest.post_id) is null group by 1
          union all select parent_author_id, 2 * count(distinct author_id) from newest where parent_author_id <> author_id group by 1
        ) counted group by id order by points desc, id limit ${candidatesMax}) found`,

  // A new site has neither follows nor posts to go by.
  NEW_MEMBERS: `
    select id, place as score, '{}'::text[] as through from (select id, place from ${live}.users where host is null order by place desc limit ${candidatesMax}) newest`,
};

const hasNotified = (actor: string, recipient: string, kinds: string) =>
  `exists (select from ${live}.notifications where recipient = ${recipient} and kind in (${kinds}) and actor = ${actor} and not undone)`;

/** The candidate replied to or mentioned the viewer, who never responded and may be avoiding them. */
const isIgnored = `((${hasNotified('candidate.id', '$1', "'REPLY'")} or (candidate.id in (
    select (select author_id from ${live}.posts where posts.id = post_id and not ${hasCustomAudience('posts')}) from ${live}.mentions
    where user_key = (select user_key from ${live}.users where id = $1) order by place desc limit ${postsMax})) is true)
  and not ${hasNotified('$1', 'candidate.id', "'REPLY', 'LIKE', 'REPOST'")})`;

/** Moderation actions after the time `$2` exclude a candidate. An inviter's unanswered welcome does not. */
const exclusionsFor = (source: Suggestion['source']) =>
  [
    'candidate.id = $1',
    doesFollow('$1', 'candidate.id'),
    hasRequested('$1', 'candidate.id'),
    isHidden('$1', 'candidate.id'),
    `candidate.id in (select user_id from ${live}.reports where reporter_id = $1)`,
    isLimited('candidate.id'),
    `exists (select from ${live}.${moderationRecord.name} where user_id = candidate.id and at > $2 and measures && '{WARN,DELETE,LIMIT,SUSPEND}')`,
    hasChosen('candidate.id', 'notSuggested'),
    // Remote users have no way to opt out of our suggestions.
    `exists (select from ${live}.users away where away.id = candidate.id and (away.moved_to is not null or away.host is not null))`,
    ...(source === 'INVITER' ? [] : [isIgnored]),
  ].join(' or ');

interface SuggestionOptions {
  readonly count: number;
  /** The operators' recommendations, by `nameIdOf`. */
  readonly chosen: readonly UserId[];
  readonly includesNewMembers: boolean;
  /** Milliseconds since the epoch. */
  readonly now: number;
}

export async function findSuggestions(
  db: Queryable,
  viewer: UserId | null,
  { count, chosen, includesNewMembers, now }: SuggestionOptions,
): Promise<Suggestion[]> {
  const found = new Map<UserId, Suggestion>();
  for (const source of Object.keys(sources) as Suggestion['source'][]) {
    if (found.size >= count || (source === 'CHOSEN' && chosen.length === 0) || (source === 'NEW_MEMBERS' && !includesNewMembers)) continue;
    const rows = await db.query<UserColumns & { through: UserId[] }>({
      name: `suggestions ${source}`,
      text: `select through, ${userColumns} from (
          select * from (${sources[source]} order by score desc, id offset 0) candidate where (${exclusionsFor(source)}) is not true limit $3
        ) best join ${live}.users using (id) order by score desc, id`,
      values: [viewer, Math.round(now - moderationWindowMs), count, ...(source === 'CHOSEN' ? [plainArray(chosen)] : [])],
    });
    for (const row of rows) if (!found.has(row.user_id)) found.set(row.user_id, { user: userRow(row), source, through: row.through });
  }
  return [...found.values()].slice(0, count);
}
