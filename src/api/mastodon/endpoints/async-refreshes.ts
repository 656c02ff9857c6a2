import { getBackfill } from '../../../network/federation/activities/fetches/backfill/queries.ts';
import type { Backfill } from '../../../network/model/ports/fediverse.ts';
import { route, type Call } from '../route.ts';
import { orNotFound } from '../transport/errors.ts';

const retrySeconds = 3;

export const asyncRefreshRoutes = [
  route('GET /api/v1_alpha/async_refreshes/:id', 'read:statuses', async ({ params, context }) => {
    const { id, running, found } = orNotFound(await getBackfill(context, params.required('id')));
    return { async_refresh: { id, status: running ? 'running' : 'finished', result_count: found } };
  }),
];

/** Tells the app that more is coming. Get the backfill before you read the response, so that nothing arrives unannounced in between. */
export function setAsyncRefreshHeader({ reply }: Call, backfill: Backfill | null | undefined): void {
  if (backfill?.running)
    reply.header('mastodon-async-refresh', `id="${backfill.id}", retry=${retrySeconds}, result_count=${backfill.found}`);
}
