import { hash } from 'node:crypto';
import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { admissionKinds } from '../../identity/registration/events.ts';
import { live } from '../../model/sql/live-schema.ts';
import { announcementKinds } from '../announcements/events.ts';
import { commandLineDecisionId, type DecisionId } from '../decisions/events.ts';
import { serverKeyModerator } from '../../model/values/server-key-moderator.ts';
import { isDeleted } from '../../visibility/accounts-sql.ts';
import type { RecordEntry } from './entry.ts';
import { appealStatusSql, isContestable, isInEffect } from '../../visibility/decisions-sql.ts';
import { isChannel } from '../../model/values/channel.ts';
import { isConcerned, isManaging, managersOfAppeal } from '../channel-cases/concerned.ts';
import { findAccount } from '../decisions/accounts.ts';

export interface ChannelChoice {
  /** False leaves out what is about channels. */
  readonly includeChannels?: boolean | null;
}

/** The user or channel that `entry` is about. */
const subject = 'coalesce(reports.user_id, entry.user_id)';

const concerns = (viewer: string) => isConcerned(viewer, subject, 'entry.place');

/**
 * Newest first. `where` can refer to `entry` and `subject`, and must not contain values. `viewer` is a parameter, which entries about
 * channels need. A page of cases sends this several times for each, and planning it costs more than running it, so it is prepared.
 */
function read(db: Queryable, where: string, values: readonly unknown[], count: number, viewer?: '$1'): Promise<RecordEntry[]> {
  const concernsViewer = viewer ? `(users.id is null and ${concerns(viewer)})` : 'false';
  return db.query({
    name: `record ${hash('sha1', `${viewer} ${where}`, 'base64url')}`,
    text: `select entry.place as id, at::float8, kind, ${subject} as "userId", coalesce(users.handle, '') as handle,
        ${isDeleted(subject)} as "userDeleted", (select handle from ${live}.users where id = manager_id) as manager,
        ${concernsViewer} as "concernsViewer", ${viewer ? `${concernsViewer} and not ${isManaging(viewer, subject)}` : 'false'} as "isFormerManager",
        (select handle from ${live}.users where id = by_id) as by, (by_id = '${serverKeyModerator}') is true as "byServerKey", decision_id as "decisionId",
        coalesce(entry.post_id, reports.post_id) as "postId", measures, rule, until::float8, people::float8, (${appealStatusSql}) as appeal,
        coalesce((select text from ${live}.announcements where saved_place = entry.place), words) as words,
        coalesce(decision_id, '') = '${commandLineDecisionId}' and not exists (
          select from ${live}.absences where (absences.user_id, absences.place) = (entry.user_id, entry.place)) as "isLifted",
        ${isInEffect} as "isInEffect"
      from ${live}.mod_record entry left join ${live}.reports on reports.id = report_id
        left join ${live}.users on users.id = ${subject}
      where (users.id is not null or ${isChannel(subject)}) and ${where} order by entry.place desc limit $${values.length + 1}`,
    values: [...values, count],
  });
}

const withoutModerator = (entry: RecordEntry): RecordEntry => ({ ...entry, by: null, byServerKey: false });

/** These entries concern no account, and are filed under the staff member who acted. */
const isSiteWide = `entry.kind in ('TREND_REMOVED', 'TREND_RESTORED', 'THREAD_LOCKED', 'THREAD_UNLOCKED', '${announcementKinds.join("', '")}')`;
const isAdmission = `entry.kind in ('${admissionKinds.join("', '")}')`;

/** SQL condition on `entry`. Users see the entries about them, except notes, admissions, site-wide actions and dismissed reports. */
export const isShownToUser = `(entry.kind not in ('NOTE', 'REPORT_CLOSED') and not ${isAdmission} and not ${isSiteWide}
  and (entry.kind <> 'DECISION' or entry.measures <> '{}'))`;

/** Moderators see no more about themselves and their channels than any other user does. */
async function readForStaff(db: Queryable, viewer: UserId, where: string, value: unknown, count: number): Promise<RecordEntry[]> {
  const isOwn = `(${subject} = $1 or (users.id is null and ${concerns('$1')}))`;
  const entries = await read(
    db,
    `(not ${isOwn} or ${isShownToUser} or ${isAdmission} or ${isSiteWide}) and ${where}`,
    [viewer, value],
    count,
    '$1',
  );
  const handle = (await findAccount(db, viewer))?.handle;
  return entries.map((each) => ((each.userId === viewer || each.concernsViewer) && each.by !== handle ? withoutModerator(each) : each));
}

export function readRecord(
  db: Queryable,
  viewer: UserId,
  after: string | null,
  count: number,
  { includeChannels }: ChannelChoice = {},
): Promise<RecordEntry[]> {
  const where = `entry.place < $2 ${includeChannels === false ? 'and users.id is not null' : ''}`;
  return readForStaff(db, viewer, where, after ?? Number.MAX_SAFE_INTEGER, count);
}

export function readChannelHistory(db: Queryable, viewer: UserId, channel: UserId): Promise<RecordEntry[]> {
  return readForStaff(db, viewer, 'entry.user_id = $2', channel, limits.pageSizeMax);
}

export function readHistory(db: Queryable, user: UserId): Promise<RecordEntry[]> {
  // A moderator's own invitations and announcements must not push decisions about that moderator off the page.
  return read(db, `entry.user_id = $1 and report_id is null and people is null and not ${isSiteWide}`, [user], limits.pageSizeMax);
}

/**
 * SQL condition on `entry`: it is a notice for the user `$1`. A manager can read what happened to a channel before their time, because they
 * may want to appeal it, but that is not `news` to them.
 */
export function isNotice({ includeChannels }: ChannelChoice, which: 'all' | 'news'): string {
  if (includeChannels === false) return `entry.user_id = $1 and ${isShownToUser}`;
  // The decision that appoints a manager precedes their term, in the same commit.
  const firstCommit = `term.place - term.place % ${limits.eventsPerCommitMax}`;
  const since = which === 'all' ? `case when term.ended is null then 0 else ${firstCommit} end` : firstCommit;
  const ofChannels = `select noticed.place from ${live}.manager_terms term, lateral (select place from ${live}.mod_record
    where user_id = term.channel_id and place >= ${since} and (place < term.ended) is not false offset 0) noticed where term.user_id = $1`;
  return `entry.place = any(array(select place from ${live}.mod_record where user_id = $1 union all ${ofChannels})) and ${isShownToUser}`;
}

/** Omits the moderators' names. */
export async function readNotices(db: Queryable, user: UserId, choice: ChannelChoice): Promise<RecordEntry[]> {
  const entries = await read(db, isNotice(choice, 'all'), [user], limits.pageSizeMax, '$1');
  return entries.map(withoutModerator);
}

export async function readUnreadNotices(db: Queryable, user: UserId, choice: ChannelChoice): Promise<RecordEntry[]> {
  const isUnread = `kind <> 'APPEAL' and entry.place > coalesce((select place from starling.standing_marks where user_id = $1), 0)`;
  const entries = await read(db, `${isNotice(choice, 'news')} and ${isUnread}`, [user], limits.pageSizeMax, '$1');
  return entries.map(withoutModerator);
}

export async function findDecision(db: Queryable, user: UserId, id: DecisionId): Promise<RecordEntry | undefined> {
  return (await read(db, `entry.user_id = $1 and decision_id = $2 and kind = 'DECISION'`, [user, id], 1))[0];
}

/** The decisions before a log position whose appeal is open or possible at `now`, newest first. */
export function readContestableDecisions(db: Queryable, before: string, now: number): Promise<RecordEntry[]> {
  return read(db, `entry.place < $1 and ${isContestable('$2::float8')}`, [before, now], limits.pageSizeMax);
}

export async function findLastDecision(db: Queryable, user: UserId): Promise<RecordEntry | undefined> {
  return (await read(db, `entry.user_id = $1 and by_id is not null and kind = 'DECISION'`, [user], 1))[0];
}

export async function findAppealOutcome(db: Queryable, user: UserId, id: DecisionId): Promise<RecordEntry | undefined> {
  return (await read(db, `entry.user_id = $1 and decision_id = $2 and kind in ('APPEAL_GRANTED', 'APPEAL_DECLINED')`, [user, id], 1))[0];
}

/** The oldest open appeals, except those of the viewer and the viewer's channels. */
export async function readOpenAppeals(
  db: Queryable,
  viewer: UserId,
  count: number,
  { includeChannels }: ChannelChoice,
): Promise<RecordEntry[]> {
  const isLeftOut = includeChannels === false ? isChannel('appeal.user_id') : `$1 = any(${managersOfAppeal})`;
  const oldest = `select place from ${live}.open_appeals appeal where user_id <> $1 and not ${isLeftOut} order by place limit $2`;
  return (await read(db, `entry.place = any(array(${oldest}))`, [viewer, count], count)).toReversed();
}

/** The user's open appeals, newest first. */
export function readAppealsBy(db: Queryable, user: UserId): Promise<RecordEntry[]> {
  return read(db, `entry.place = any(array(select place from ${live}.open_appeals where user_id = $1))`, [user], limits.pageSizeMax);
}
