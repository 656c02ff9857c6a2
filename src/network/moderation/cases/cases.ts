import type { Handle, UserId } from '../../../events/ids.ts';
import { limits } from '../../../config/limits.ts';
import type { Session } from '../../../projections/postgres/database.ts';
import { live } from '../../model/live-schema.ts';
import type { PostId } from '../../model/post-id.ts';
import type { ReportId } from '../reports/events.ts';
import { isDeleted } from '../reports/queries.ts';
import { isLimited } from '../../visibility/accounts-sql.ts';
import type { NetworkServices } from '../../model/context.ts';
import type { Picture } from '../../model/picture.ts';
import { checkOpenAppeals } from './authority.ts';
import { countApplications } from '../../identity/registration/applications.ts';

// The queue has one case for each post or person with open reports. Nobody sees those about themselves: they name who reported.

export interface Case {
  readonly userId: UserId;
  readonly postId: PostId | null;
}

const queue = `from ${live}.reports where (closed_at is not null) = false and user_id <> $1 group by user_id, post_id`;

/** What has waited longest comes first. */
export function readQueue(session: Session, viewer: UserId, count: number): Promise<Case[]> {
  return session.query({
    text: `select user_id as "userId", post_id as "postId" ${queue} order by min(place) limit $2`,
    values: [viewer, count],
  });
}

/** Counts what the viewer can act on: cases, appeals and requests to join. */
export async function countWaiting(services: NetworkServices, viewer: UserId): Promise<number> {
  const [found] = await services.database.query<{ count: string }>({
    text: `select count(*) from (select ${queue}) cases`,
    values: [viewer],
  });
  const appeals = await checkOpenAppeals(services, viewer);
  return Number(found!.count) + appeals.filter(({ refusal }) => refusal === undefined).length + (await countApplications(services));
}

interface Report {
  readonly id: ReportId;
  readonly at: number;
  readonly reason: string;
  readonly reporterId: UserId;
  /** Null for who has left. */
  readonly by: Handle | null;
}

const reportColumns = `id, reported_at::float8 as at, reason, reporter_id as "reporterId",
    (select handle from ${live}.users where users.id = reporter_id and not ${isDeleted('users.id')}) as by
  from ${live}.reports`;

/** The oldest first. */
export function readOpenReports(
  session: Session,
  { userId, postId }: Case,
  count: number = limits.reportsPerDecisionMax,
): Promise<Report[]> {
  return session.query({
    text: `select ${reportColumns} where user_id = $1 and post_id is not distinct from $2 and closed_at is null order by place limit $3`,
    values: [userId, postId, count],
  });
}

/** What else was said of the person, the newest first. */
export function readOtherReports(session: Session, { userId, postId }: Case): Promise<Report[]> {
  return session.query({
    text: `select ${reportColumns} where user_id = $1 and (post_id is distinct from $2 or closed_at is not null) order by place desc limit $3`,
    values: [userId, postId, limits.pageSizeDefault],
  });
}

/** Somebody as moderators see them: also who is away, or blocks them. */
export interface Person {
  readonly id: UserId;
  readonly handle: Handle;
  readonly name: string;
  readonly avatar: Picture | null;
  readonly header: Picture | null;
  readonly createdAt: number;
  readonly limited: boolean;
  readonly suspended: boolean;
  readonly deleted: boolean;
}

export async function findPerson(session: Session, id: UserId): Promise<Person | undefined> {
  const [found] = await session.query<Person>({
    name: 'moderated-person',
    text: `select id, handle, name, avatar::json, header::json,
        created_at::float8 as "createdAt", ${isLimited('users.id')} as limited, ${isDeleted('users.id')} as deleted,
        exists (select from ${live}.absences where user_id = id and state = 'suspended') as suspended
      from ${live}.users where id = $1`,
    values: [id],
  });
  return found;
}

/** Notes for half a minute that the viewer looks at a case, and gives who else does. */
export async function lookAt(session: Session, viewer: UserId, { userId, postId }: Case): Promise<Handle[]> {
  const others = await session.query<{ handle: Handle }>({
    text: `with noted as (
        insert into starling.case_looks values ($1, $2, now() + interval '30 seconds')
        on conflict (user_id) do update set about = excluded.about, until = excluded.until)
      select handle from starling.case_looks join ${live}.users on id = user_id where about = $2 and user_id <> $1 and until > now() order by handle`,
    values: [viewer, postId ?? userId],
  });
  return others.map(({ handle }) => handle);
}
