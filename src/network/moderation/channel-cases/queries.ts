import { limits } from '../../../config/limits.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import { findChannels } from '../../content/channels/queries.ts';
import { live } from '../../model/sql/live-schema.ts';
import { type ChannelRow, isChannel, parseChannelId } from '../../model/values/channel.ts';
import { isInactive } from '../../visibility/accounts-sql.ts';
import { type ModeratedAccount, moderatedAccountColumns } from '../decisions/accounts.ts';
import { readProfiles, type ReportedProfile } from '../evidence/profiles.ts';
import { isOpenInCase, type Report, reportColumns } from '../reports/open-reports.ts';
import { isConcerned } from './concerned.ts';
import type { EvidenceServices } from '../../model/read-event.ts';

/** Checks no permissions, and also finds a deleted channel. */
export async function findAnyChannel(db: Queryable, input: string): Promise<ChannelRow | undefined> {
  const id = parseChannelId(input);
  return id && (await findChannels(db, [id])).get(id);
}

/** An SQL condition on `reports`: it is open, about the channel, and does not concern the viewer. */
const isReviewable = (channel: string, viewer: string) =>
  `${isOpenInCase(channel, 'null')} and not ${isConcerned(viewer, 'reports.user_id', 'reports.place')}`;

const queue = `from ${live}.reports report where closed_at is null and ${isChannel('user_id')}
  and place = (select place from ${live}.reports where ${isReviewable('report.user_id', '$1')} order by place limit 1)`;

/** The channels with open reports that the viewer may read, oldest first. */
export async function readChannelQueue(db: Queryable, viewer: UserId, count: number): Promise<ChannelRow[]> {
  const found = await db.query<{ id: UserId }>({
    text: `select user_id as id ${queue} order by place limit $2`,
    values: [viewer, count],
  });
  const ids = found.map(({ id }) => id);
  const channels = await findChannels(db, ids);
  return ids.flatMap((id) => channels.get(id) ?? []);
}

export async function countChannelCases(db: Queryable, viewer: UserId): Promise<number> {
  return (await db.query<{ count: number }>({ text: `select count(*)::int ${queue}`, values: [viewer] }))[0]!.count;
}

/** Oldest first. */
export function readChannelReports(db: Queryable, channel: UserId, viewer: UserId): Promise<Report[]> {
  return db.query({
    name: 'channel-reports',
    text: `select ${reportColumns} where ${isReviewable('$1', '$2')} order by place limit $3`,
    values: [channel, viewer, limits.reportsPerDecisionMax],
  });
}

/** A moderator could report a channel with a second account, so only those count who have been its members or were invited. */
export async function hasIndependentReport(db: Queryable, channel: UserId, viewer: UserId): Promise<boolean> {
  const found = await db.query({
    name: 'has-independent-report',
    text: `select from ${live}.reports where ${isReviewable('$1', '$2')} and reporter_id <> $2 and not ${isInactive('reports.reporter_id')}
      and (exists (select from ${live}.acceptances where (followee, follower) = ($1, reporter_id))
        or exists (select from ${live}.channel_notifications where (recipient, channel_id, kind) = (reporter_id, $1, 'CHANNEL_INVITATION'))) limit 1`,
    values: [channel, viewer],
  });
  return found.length > 0;
}

export function readChannelProfiles(sources: EvidenceServices, channel: UserId, viewer: UserId): Promise<ReportedProfile[]> {
  const moments = `select place from ${live}.reports where ${isReviewable('$1', '$3')} order by place limit ${limits.reportsPerDecisionMax}`;
  return readProfiles(sources, 'reported-channel-profiles', moments, [channel, limits.pageSizeDefault, viewer]);
}

/** `members` is a query for `user_id` and `since`. */
function readAccounts(db: Queryable, name: string, members: string, values: readonly unknown[]): Promise<ModeratedAccount[]> {
  return db.query({
    name,
    text: `select account.* from (${members}) member,
      lateral (select ${moderatedAccountColumns} from ${live}.users where id = member.user_id offset 0) account order by since`,
    values,
  });
}

/** Longest-serving first. It includes suspended and deleted accounts. */
export function readManagers(db: Queryable, channel: UserId): Promise<ModeratedAccount[]> {
  return readAccounts(db, 'case-managers', `select user_id, place as since from ${live}.channel_managers where channel_id = $1`, [channel]);
}

/** Those who stopped managing the channel after its oldest open report, in the order in which they stopped. */
export function readFormerManagers(db: Queryable, channel: UserId, viewer: UserId): Promise<ModeratedAccount[]> {
  const former = `select user_id, min(ended) as since from ${live}.manager_terms past where channel_id = $1
      and ended > (select place from ${live}.reports where ${isReviewable('$1', '$2')} order by place limit 1)
      and not exists (select from ${live}.channel_managers present where (present.channel_id, present.user_id) = ($1, past.user_id))
    group by user_id order by since limit ${limits.channelManagersMax}`;
  return readAccounts(db, 'case-former-managers', former, [channel, viewer]);
}

/** The active members who joined first. */
export function readCandidates(db: Queryable, channel: UserId): Promise<ModeratedAccount[]> {
  const earliest = `select follower as user_id, place as since from ${live}.follows
    where followee = $1 and ${isInactive('follows.follower')} is not true order by place limit ${limits.pageSizeDefault}`;
  return readAccounts(db, 'case-candidates', earliest, [channel]);
}

/** Whether someone else suspended the channel, and that concerns the user. */
export async function isOwnSuspension(db: Queryable, channel: UserId, user: UserId): Promise<boolean> {
  const found = await db.query({
    text: `select from ${live}.absences join ${live}.channels on channels.id = user_id
      where user_id = $1 and state = 'suspended' and moderated_by is distinct from $2 and ${isConcerned('$2', '$1', 'absences.place')}`,
    values: [channel, user],
  });
  return found.length > 0;
}
