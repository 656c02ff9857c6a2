import type { Handle, UserId } from '../events/ids.ts';
import type { PostId } from './posts/ids.ts';
import type { ReportId } from './reports/events.ts';
import type { Session } from '../projections/postgres/database.ts';

// What operators read, on the command line: everything, whoever is hidden from whom.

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
  /** The last ones to register first; otherwise in the order of handles. */
  readonly newest: boolean;
  /** Where the page before ended. */
  readonly after: Handle | null;
  readonly count: number;
}

/** A suspended user has a row in `absences`, and a deleted one too. */
const everybody = 'network4.users left join network4.absences on user_id = id';
const isSuspended = "state = 'suspended'";
const isNotDeleted = `(state is null or ${isSuspended})`;
/** A range of the index by handles. No character of a handle comes after "z". */
const begins = (prefix: string) => `handle >= ${prefix} and handle < ${prefix} || '~'`;

interface AccountColumns {
  readonly id: UserId;
  readonly handle: Handle;
  readonly name: string;
  readonly created_at: string;
  readonly post_count: string;
  readonly follower_count: string;
  readonly following_count: string;
  readonly suspended: boolean;
}

/** Without deleted accounts. `total`: of all pages together. */
export async function listAccounts(
  session: Session,
  { prefix, onlySuspended, newest, after, count }: AccountFilter,
): Promise<{ readonly accounts: readonly AccountRow[]; readonly total: number }> {
  const chosen = `from ${everybody} where ${begins('$1::text')} and ${onlySuspended ? isSuspended : isNotDeleted}`;
  const beyond = newest ? 'users.place < (select place from network4.users where handle = $2)' : 'handle > $2';
  const rows = await session.query<AccountColumns>({
    text: `select id, handle, name, created_at, post_count, follower_count, following_count, state is not null as suspended
      ${chosen} and ($2::text is null or ${beyond}) order by ${newest ? 'users.place desc' : 'handle'} limit $3`,
    values: [prefix, after, count],
  });
  const ofAway = (states: string) =>
    `(select count(*) from network4.absences join network4.users on id = user_id where ${begins('$1::text')} and ${states})`;
  // To count all who are there one by one would take seconds for a million.
  const total = onlySuspended
    ? ofAway(isSuspended)
    : `(select count(*) from network4.users where ${begins('$1::text')}) - ${ofAway(`not (${isSuspended})`)}`;
  const [all] = await session.query<{ total: string }>({ text: `select ${total} as total`, values: [prefix] });
  return { accounts: rows.map(accountRow), total: Number(all!.total) };
}

function accountRow({ id, handle, name, suspended, ...row }: AccountColumns): AccountRow {
  const counts = { posts: Number(row.post_count), followers: Number(row.follower_count), following: Number(row.following_count) };
  return { id, handle, name, createdAt: Number(row.created_at), ...counts, suspended };
}

export async function isDeletedAccount(session: Session, handle: Handle): Promise<boolean> {
  const text = `select from ${everybody} where handle = $1 and not ${isNotDeleted}`;
  return (await session.query({ text, values: [handle] })).length > 0;
}

/** Handles that somebody may have meant who typed this one: of nearly the same length. */
export async function similarHandles(session: Session, typed: string, count: number): Promise<readonly Handle[]> {
  const alike = (where: string) =>
    `(select handle from ${everybody} where ${isNotDeleted} and abs(length(handle) - $1) <= 2 and ${where} limit $3)`;
  const sameInitial = begins('$2::text');
  const rows = await session.query<{ handle: Handle }>({
    text: `${alike(sameInitial)} union all ${alike(`not (${sameInitial})`)} limit $3`,
    values: [typed.length, typed.slice(0, 1), count],
  });
  return rows.map(({ handle }) => handle);
}

export async function findAuthor(session: Session, post: PostId): Promise<{ readonly id: UserId; readonly handle: Handle } | undefined> {
  const text = 'select users.id, handle from network4.posts join network4.users on users.id = author_id where posts.id = $1';
  return (await session.query<{ id: UserId; handle: Handle }>({ text, values: [post] }))[0];
}

export interface ReportRow {
  readonly id: ReportId;
  readonly reportedAt: number;
  readonly closedAt: number | null;
  readonly reason: string;
  readonly reporterId: UserId;
  /** Null when the account is deleted. */
  readonly reporter: Handle | null;
  /** Who is reported, or wrote the post that is. */
  readonly user: Handle | null;
  readonly userDeleted: boolean;
  readonly postId: PostId | null;
  /** Null also when the post is gone. */
  readonly postText: string | null;
  /** The place of the event that has the text, also of a post that is gone. */
  readonly postPlace: string | null;
}

interface ReportColumns {
  readonly id: ReportId;
  readonly reported_at: string;
  readonly closed_at: string | null;
  readonly reason: string;
  readonly reporter_id: UserId;
  readonly reporter: Handle | null;
  readonly handle: Handle | null;
  readonly user_deleted: boolean;
  readonly post_id: PostId | null;
  readonly text: string | null;
  readonly post_place: string | null;
}

const isDeleted = (user: string) => `exists (select from network4.absences where absences.user_id = ${user} and not ${isSuspended})`;

const reportColumns = `reports.id, reported_at, closed_at, reason, reporter_id, reporter.handle as reporter, reported.handle,
  ${isDeleted('reported.id')} as user_deleted, reports.post_id, posts.text, created.place as post_place
  from network4.reports
    left join network4.users reporter on reporter.id = reporter_id and not ${isDeleted('reporter.id')}
    left join network4.users reported on reported.id = reports.user_id
    left join network4.posts on posts.id = reports.post_id and not ${isDeleted('posts.author_id')}
    left join network4.entries created on created.post_id = reports.post_id and not reposted`;

/** Open ones first, and of each kind the newest first. */
export async function listReports(
  session: Session,
  { onlyOpen, after, count }: { readonly onlyOpen: boolean; readonly after: ReportId | null; readonly count: number },
): Promise<{ readonly reports: readonly ReportRow[]; readonly open: number; readonly closed: number }> {
  const rows = await session.query<ReportColumns>({
    text: `select ${reportColumns} where (closed_at is null or not $1)
      and ($2::uuid is null or (closed_at is not null, -reports.place) > (select closed_at is not null, -place from network4.reports where id = $2))
      order by closed_at is not null, reports.place desc limit $3`,
    values: [onlyOpen, after, count],
  });
  const [counts] = await session.query<{ open: string; closed: string }>({
    text: 'select count(*) filter (where closed_at is null) as open, count(closed_at) as closed from network4.reports',
  });
  return { reports: rows.map(reportRow), open: Number(counts!.open), closed: Number(counts!.closed) };
}

export async function findReport(session: Session, id: ReportId): Promise<ReportRow | undefined> {
  const [found] = await session.query<ReportColumns>({ text: `select ${reportColumns} where reports.id = $1`, values: [id] });
  return found && reportRow(found);
}

function reportRow(found: ReportColumns): ReportRow {
  return {
    id: found.id,
    reportedAt: Number(found.reported_at),
    closedAt: found.closed_at === null ? null : Number(found.closed_at),
    reason: found.reason,
    reporterId: found.reporter_id,
    reporter: found.reporter,
    user: found.handle,
    userDeleted: found.user_deleted,
    postId: found.post_id,
    postText: found.text,
    postPlace: found.post_place,
  };
}
