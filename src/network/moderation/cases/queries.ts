import type { Handle, UserId } from '../../../events/ids.ts';
import type { Session } from '../../../projections/postgres/database.ts';
import { live } from '../../model/live-schema.ts';
import type { NetworkServices } from '../../model/context.ts';
import { checkOpenAppeals } from './authority.ts';
import { countApplications } from '../../identity/registration/applications.ts';
import type { Case } from '../reports/open-reports.ts';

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

/** Notes for half a minute that the viewer looks at a case, and gives who else does. */
export async function recordCaseView(session: Session, viewer: UserId, { userId, postId }: Case): Promise<Handle[]> {
  const others = await session.query<{ handle: Handle }>({
    text: `with noted as (
        insert into starling.case_looks values ($1, $2, now() + interval '30 seconds')
        on conflict (user_id) do update set about = excluded.about, until = excluded.until)
      select handle from starling.case_looks join ${live}.users on id = user_id where about = $2 and user_id <> $1 and until > now() order by handle`,
    values: [viewer, postId ?? userId],
  });
  return others.map(({ handle }) => handle);
}
