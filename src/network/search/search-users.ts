import type { Handle, LogId, UserId } from '../../events/ids.ts';
import { plainArray } from '../../projections/postgres/array-literals.ts';
import type { Session } from '../../projections/postgres/database.ts';
import type { FindMostFollowed } from './most-followed.ts';
import type { Best } from './queries.ts';
import type { UserColumns, UserRow } from '../rows.ts';
import { wordsOfUser } from './tables.ts';
import { hiddenFrom, isHidden } from '../blocks/hidden.ts';
import { userColumns, userRow } from '../rows.ts';
import { bestMax, bestOf, readAt } from './queries.ts';
import { live } from '../live-schema.ts';
import { isLimited } from '../moderation/limited.ts';

/** Among the first so many, a search finds enough people if it fits one in ten, or one in a hundred. */
const [mostFollowed, moreFollowed] = [1_000, 10_000];

/** Where no more people fit, it is faster to look at all of them. */
const fewFitting = 10_000;

/** `$1`: what to look for. */
const fits = `${wordsOfUser} @@ $1::tsquery`;

/** The exact handle comes first, then people whom the viewer follows, then the most followed. */
const best = 'exact desc, known desc, follower_count desc, handle';

/** `$2` is the viewer, and `$3` the handle. `from`: SQL of `user_words`, perhaps joined to others. */
const fitting = (from: string): string => `
  select ${userColumns}, users.handle = $3 as exact, users.id in (select followee from followed) as known
  from ${from} join ${live}.users on users.id = user_words.user_id where ${fits}`;

const search = (rows: string): string => `
  with ${hiddenFrom('$2::uuid')}, followed as materialized (select followee from ${live}.follows where follower = $2::uuid)
  ${readAt} left join (
    select * from (${rows}) found where not ${isHidden('$2::uuid', 'found.user_id')}
      and (known or found.user_id = $2::uuid or not ${isLimited('found.user_id')}) order by ${best} limit ${bestMax}
  ) rows on true order by ${best}`;

const amongAll = search(`${fitting(`${live}.user_words`)}
  order by ${best} limit ${bestMax} + (select count(*) from hidden) + (select count(*) from ${live}.absences where state = 'suspended')
    + (select count(*) from ${live}.limitations)`);

/** Among all who can come before somebody with `$5` followers, `$4` being those with more. */
const amongTheBest = search(`
  select * from (${fitting(`(
    select unnest($4::uuid[]) as id union select followee from followed union select id from ${live}.users where handle = $3
  ) candidates join ${live}.user_words on user_words.user_id = candidates.id`)}) found where exact or known or follower_count > $5`);

/**
 * Those with a word that begins like each of `words`, in the name or the handle. To sort a hundred thousand people takes a second. So in a large
 * network the best are first looked for among the most followed of all.
 */
export async function searchUsers(
  session: Session,
  logId: LogId,
  viewer: UserId | null,
  { words, handle }: { readonly words: readonly string[]; readonly handle: Handle | null },
  findMostFollowed: FindMostFollowed,
): Promise<Best<UserRow>> {
  // Words have no character that would mean something here.
  const wanted = words.map((word) => `'${word}':*`).join(' & ');
  const read = async (name: string, text: string, values: readonly unknown[] = []) => {
    const found = await session.query<{ read_at: string | null } & (UserColumns | { user_id: null })>({
      name,
      text,
      values: [wanted, viewer, handle ?? '', ...values],
    });
    return bestOf(logId, found, (columns) => (columns.user_id === null ? [] : [userRow(columns)]));
  };
  for (const count of [mostFollowed, moreFollowed]) {
    if (count === moreFollowed && !(await doManyFit(session, wanted))) break;
    const most = await findMostFollowed(count);
    if (most === undefined) break;
    const found = await read('best-users', amongTheBest, [plainArray(most.ids), most.others]);
    // Otherwise others may be among the best, too.
    if (found.rows.length === bestMax) return found;
  }
  return read('found-users', amongAll);
}

async function doManyFit(session: Session, wanted: string): Promise<boolean> {
  const [found] = await session.query<{ many: boolean }>({
    name: 'do-many-users-fit',
    text: `select count(*) > ${fewFitting} as many from (select from ${live}.user_words where ${fits} limit ${fewFitting} + 1) found`,
    values: [wanted],
  });
  return found!.many;
}
