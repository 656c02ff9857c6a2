import { hash } from 'node:crypto';
import { limits } from '../../../config/limits.ts';
import type { Queryable } from '../../../projections/postgres/database.ts';
import type { LinkPreview } from '../../model/values/link-preview.ts';
import type { PreviewJob } from './queue.ts';

// Every fetch has a row, which all gateways use both as a cache and to count requests.

/** A preview without its URL, since links that differ only in their fragment share it. */
export type PagePreview = Omit<LinkPreview, 'url'>;

/** Remote posts have cache entries of their own, because a member's link may lead to a page on the private network. */
type Scope = '' | 'remote ';

const hashOf = ({ origin, pathname, search }: URL, scope: Scope): Buffer => hash('sha256', scope + origin + pathname + search, 'buffer');

/** Returns null if the page is known to have no preview, and undefined if it is not cached. */
export async function findCachedPage(db: Queryable, url: URL, scope: Scope = ''): Promise<PagePreview | null | undefined> {
  const [row] = await db.query<{ page: PagePreview | null }>({
    name: 'cached-preview',
    text: 'select page from starling.preview_fetches where url_hash = $1 and cached_until > now() order by fetched_at desc limit 1',
    values: [hashOf(url, scope)],
  });
  return row?.page;
}

/** Returns the id of the fetch, or undefined if the user or the host has reached its limit. Concurrent calls can exceed a limit slightly. */
export async function beginFetch(
  db: Queryable,
  { userId, host }: Pick<PreviewJob, 'userId' | 'host'>,
  url: URL,
  scope: Scope = '',
): Promise<string | undefined> {
  const count = (condition: string, period: string): string =>
    `(select count(*) from starling.preview_fetches where ${condition} and fetched_at > now() - interval '1 ${period}')`;
  const [row] = await db.query<{ id: string }>({
    name: 'begin-preview-fetch',
    text: `insert into starling.preview_fetches (url_hash, user_id, host, expires_at)
      select $1, $2, $3, now() + interval '${limits.previewCachedMs} ms'
      where ${count('user_id = $2', 'hour')} < ${limits.previewFetchesPerUserMax} and ${count('host = $3', 'minute')} < ${limits.previewFetchesPerHostMax}
      returning id`,
    values: [hashOf(url, scope), userId, scope + host],
  });
  return row?.id;
}

export async function cachePage(db: Queryable, fetchId: string, page: PagePreview | null): Promise<void> {
  await db.query({
    name: 'cache-preview',
    text: `update starling.preview_fetches set page = $2, cached_until = now() + $3::float8 * interval '1 ms' where id = $1`,
    values: [fetchId, page && JSON.stringify(page), page ? limits.previewCachedMs : limits.previewFailureCachedMs],
  });
}

export async function clearFetches(db: Queryable): Promise<void> {
  await db.query({ text: 'delete from starling.preview_fetches' });
}
