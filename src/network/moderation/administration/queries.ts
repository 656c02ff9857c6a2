import type { Handle } from '../../../platform/handle.ts';
import type { UserId } from '../../../events/ids.ts';
import type { PostId } from '../../model/values/post-id.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';

// Operators see everything, so these queries apply no visibility rules.

export interface AccountRow {
  readonly id: UserId;
  readonly handle: Handle;
  readonly name: string;
  readonly createdAt: number;
  readonly posts: number;
  readonly followers: number;
  readonly following: number;
  readonly suspended: boolean;
}

export interface AccountFilter {
  readonly prefix: string;
  readonly onlySuspended: boolean;
  /** Sorts by registration, newest first, instead of by handle. */
  readonly newest: boolean;
  /** The last handle of the previous page. */
  readonly after: Handle | null;
  /** The account that `after` leads to. */
  readonly afterId: UserId | null;
  readonly count: number;
}

/** Both suspended and deleted users have a row in `absences`. */
const usersWithStatus = `${live}.users left join ${live}.absences on user_id = id`;
const isSuspended = "state = 'suspended'";
const isNotDeleted = `(state is null or ${isSuspended})`;
/** A prefix match of local users, as an index range. Every handle character sorts before "~". */
const startsWith = (prefix: string) => `host is null and handle >= ${prefix} and handle < ${prefix} || '~'`;

/** Excludes deleted accounts. `total` counts all pages. */
export async function readAccounts(
  db: Queryable,
  { prefix, onlySuspended, newest, after, afterId, count }: AccountFilter,
): Promise<{ readonly accounts: readonly AccountRow[]; readonly total: number }> {
  const matching = `from ${usersWithStatus} where ${startsWith('$1::text')} and ${onlySuspended ? isSuspended : isNotDeleted}`;
  const afterCursor = newest ? `users.place < (select place from ${live}.users where id = $2::uuid)` : 'handle > $2';
  // The driver returns float8 as a number, but bigint as a string.
  const accounts = await db.query<AccountRow>({
    text: `select id, handle, name, created_at::float8 as "createdAt", post_count::float8 as posts,
      follower_count::float8 as followers, following_count::float8 as following, state is not null as suspended
      ${matching} and ($2::text is null or ${afterCursor}) order by ${newest ? 'users.place desc' : 'handle'} limit $3`,
    values: [prefix, newest ? afterId : after, count],
  });
  const countInactive = (states: string) =>
    `(select count(*) from ${live}.absences join ${live}.users on id = user_id where ${startsWith('$1::text')} and ${states})`;
  // Joining every user with `absences` would take seconds for a million users.
  const total = onlySuspended
    ? countInactive(isSuspended)
    : `(select count(*) from ${live}.users where ${startsWith('$1::text')}) - ${countInactive(`not (${isSuspended})`)}`;
  const [all] = await db.query<{ total: string }>({ text: `select ${total} as total`, values: [prefix] });
  return { accounts, total: Number(all!.total) };
}

/** Candidates for a mistyped handle: those of nearly the same length. */
export async function similarHandles(db: Queryable, input: string, count: number): Promise<readonly Handle[]> {
  const similar = (where: string) =>
    `(select handle from ${usersWithStatus} where ${isNotDeleted} and abs(length(handle) - $1) <= 2 and ${where} limit $3)`;
  const sameInitial = startsWith('$2::text');
  const rows = await db.query<{ handle: Handle }>({
    text: `${similar(sameInitial)} union all ${similar(`not (${sameInitial})`)} limit $3`,
    values: [input.length, input.slice(0, 1), count],
  });
  return rows.map(({ handle }) => handle);
}

export async function findAuthor(db: Queryable, post: PostId): Promise<{ readonly id: UserId; readonly handle: Handle } | undefined> {
  const text = `select users.id, handle from ${live}.users
    where id in (select author_id from ${live}.posts where id = $1 union all select author_id from ${live}.hidden_posts where id = $1)`;
  return (await db.query<{ id: UserId; handle: Handle }>({ text, values: [post] }))[0];
}
