import type { Handle } from '../../../platform/handle.ts';
import type { UserId } from '../../../events/ids.ts';
import type { Database, Queryable } from '../../../projections/postgres/database.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { Case } from '../decisions/case.ts';
import { isOpenInCase } from '../reports/open-reports.ts';
import { isChannel } from '../../model/values/channel.ts';

/** Moderators never see cases about themselves, because reports name the reporter. */
const openReports = `from ${live}.reports report where (closed_at is not null) = false and user_id <> $1 and not ${isChannel('user_id')}`;

/** One case for each post or account with open reports, oldest first. */
export function readQueue(db: Queryable, viewer: UserId, count: number): Promise<Case[]> {
  return db.query({
    text: `select user_id as "userId", post_id as "postId" ${openReports}
      and place = (select place from ${live}.reports where ${isOpenInCase('report.user_id', 'report.post_id')} order by place limit 1)
      order by (closed_at is not null) desc, place limit $2`,
    values: [viewer, count],
  });
}

export async function countCases(db: Queryable, viewer: UserId): Promise<number> {
  const [found] = await db.query<{ count: string }>({
    text: `select count(*) from (select ${openReports} group by user_id, post_id) cases`,
    values: [viewer],
  });
  return Number(found!.count);
}

/** Whether a report, even a closed one, or an entry in the moderation record names the post. */
export async function isKnownToStaff(db: Queryable, { userId, postId }: Case): Promise<boolean> {
  const found = await db.query({
    text: `select from ${live}.reports where user_id = $1 and post_id = $2
      union all select from ${live}.mod_record where user_id = $1 and post_id = $2 limit 1`,
    values: [userId, postId],
  });
  return found.length > 0;
}

/** Records that the viewer has the case open, for 30 seconds. Returns the other moderators who are viewing it. */
export async function recordCaseView(db: Queryable, viewer: UserId, { userId, postId }: Case): Promise<Handle[]> {
  const others = await db.query<{ handle: Handle }>({
    text: `with noted as (
        insert into starling.case_looks values ($1, $2, now() + interval '30 seconds')
        on conflict (user_id) do update set about = excluded.about, until = excluded.until)
      select handle from starling.case_looks join ${live}.users on id = user_id where about = $2 and user_id <> $1 and until > now() order by handle`,
    values: [viewer, postId ?? userId],
  });
  return others.map(({ handle }) => handle);
}

/** Runs `work` under a lock that all gateways share. */
export function withOperatorLock<Value>(database: Database, work: (db: Queryable) => Promise<Value>): Promise<Value> {
  return database.transaction({}, async (db) => {
    await db.query({ text: `select pg_advisory_xact_lock(hashtext('starling.operators'))` });
    return work(db);
  });
}
