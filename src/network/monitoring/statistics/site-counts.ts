import { isInactive } from '../../visibility/accounts-sql.ts';
import type { NetworkServices } from '../../model/context.ts';
import { live } from '../../model/sql/live-schema.ts';

/** Cached because counting scans all users, and the Elk client requests the counts on every page. */
const cacheTtlMs = 60_000;
const monthMs = 30 * 24 * 3_600_000;

type Counts = Record<'users' | 'posts' | 'activeUsers', number>;
const cache = new WeakMap<NetworkServices, { readonly at: number; readonly counts: Promise<Counts> }>();

export function getSiteCounts(services: NetworkServices): Promise<Counts> {
  const [cached, at] = [cache.get(services), services.clock.monotonicMs()];
  if (cached && at - cached.at < cacheTtlMs) return cached.counts;
  const counts = queryCounts(services);
  cache.set(services, { at, counts });
  counts.catch(() => cache.delete(services));
  return counts;
}

async function queryCounts({ database, clock }: NetworkServices): Promise<Counts> {
  const [counts] = await database.query<Counts>({
    text: `select count(*)::float8 as users, coalesce(sum(post_count), 0)::float8 as posts,
        (select count(distinct user_id)::float8 from starling.sessions where coalesce(last_used_at, created_at) > $1) as "activeUsers"
      from ${live}.users where host is null and not ${isInactive('users.id')}`,
    values: [clock.now() - monthMs],
  });
  return counts!;
}
