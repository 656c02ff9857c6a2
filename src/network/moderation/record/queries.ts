import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { admissionKinds } from '../../identity/registration/events.ts';
import { live } from '../../model/sql/live-schema.ts';
import { announcementKinds } from '../announcements/events.ts';
import { commandLineDecisionId, type DecisionId } from '../decisions/events.ts';
import { isDeleted } from '../../visibility/accounts-sql.ts';
import type { RecordEntry } from './entry.ts';
import { appealStatusSql, isContestable, isInEffect } from '../../visibility/decisions-sql.ts';

/** Newest first. `where` can refer to `entry`, and to `users` for the affected account. */
function read(db: Queryable, where: string, values: readonly unknown[], count: number): Promise<RecordEntry[]> {
  return db.query({
    text: `select entry.place as id, at::float8, kind, users.id as "userId", users.handle, ${isDeleted('users.id')} as "userDeleted",
        (select handle from ${live}.users where id = by_id) as by, decision_id as "decisionId",
        coalesce(entry.post_id, reports.post_id) as "postId", measures, rule, until::float8, people::float8, (${appealStatusSql}) as appeal,
        coalesce((select text from ${live}.announcements where saved_place = entry.place), words) as words,
        coalesce(decision_id, '') = '${commandLineDecisionId}' and not exists (
          select from ${live}.absences where (absences.user_id, absences.place) = (entry.user_id, entry.place)) as "isLifted",
        ${isInEffect} as "isInEffect"
      from ${live}.mod_record entry left join ${live}.reports on reports.id = report_id
        join ${live}.users on users.id = coalesce(reports.user_id, entry.user_id)
      where ${where} order by entry.place desc limit ${count}`,
    values,
  });
}

/** These entries concern no account, and are filed under the staff member who acted. */
const isSiteWide = `entry.kind in ('TREND_REMOVED', 'TREND_RESTORED', '${announcementKinds.join("', '")}')`;
const isAdmission = `entry.kind in ('${admissionKinds.join("', '")}')`;

/** SQL condition on `entry`. Users see the entries about them, except notes, admissions, site-wide actions and dismissed reports. */
export const isShownToUser = `(entry.kind not in ('NOTE', 'REPORT_CLOSED') and not ${isAdmission} and not ${isSiteWide}
  and (entry.kind <> 'DECISION' or entry.measures <> '{}'))`;

/** Moderators see no more about themselves than any other user does. */
export async function readRecord(db: Queryable, viewer: UserId, after: string | null, count: number): Promise<RecordEntry[]> {
  const where = `(users.id <> $1 or ${isShownToUser} or ${isAdmission} or ${isSiteWide}) and entry.place < $2`;
  const entries = await read(db, where, [viewer, after ?? Number.MAX_SAFE_INTEGER], count);
  return entries.map((each) => (each.userId === viewer && each.by !== each.handle ? { ...each, by: null } : each));
}

export function readHistory(db: Queryable, user: UserId): Promise<RecordEntry[]> {
  // A moderator's own invitations and announcements must not push decisions about that moderator off the page.
  return read(db, `entry.user_id = $1 and report_id is null and people is null and not ${isSiteWide}`, [user], limits.pageSizeMax);
}

/** Omits the moderators' names. */
export async function readNotices(db: Queryable, user: UserId): Promise<RecordEntry[]> {
  const entries = await read(db, `entry.user_id = $1 and ${isShownToUser}`, [user], limits.pageSizeMax);
  return entries.map((notice) => ({ ...notice, by: null }));
}

export async function readUnreadNotices(db: Queryable, user: UserId): Promise<RecordEntry[]> {
  const isUnread = `kind <> 'APPEAL' and entry.place > coalesce((select place from starling.standing_marks where user_id = $1), 0)`;
  const entries = await read(db, `entry.user_id = $1 and ${isShownToUser} and ${isUnread}`, [user], limits.pageSizeMax);
  return entries.map((unread) => ({ ...unread, by: null }));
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

/** The oldest open appeals, except the viewer's own. */
export async function readOpenAppeals(db: Queryable, viewer: UserId, count: number): Promise<RecordEntry[]> {
  const oldest = `select place from ${live}.open_appeals where user_id <> $1 order by place limit ${count}`;
  return (await read(db, `entry.place = any(array(${oldest}))`, [viewer], count)).toReversed();
}

/** The user's open appeals, newest first. */
export function readAppealsBy(db: Queryable, user: UserId): Promise<RecordEntry[]> {
  return read(db, `entry.place = any(array(select place from ${live}.open_appeals where user_id = $1))`, [user], limits.pageSizeMax);
}
