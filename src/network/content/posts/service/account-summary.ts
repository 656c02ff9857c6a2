import DataLoader from 'dataloader';
import type { UserId } from '../../../../events/ids.ts';
import type { MaybePromise } from '../../../../platform/maybe-promise.ts';
import type { Context } from '../../../model/context.ts';
import type { AccountSummary } from '../../../model/rows/summaries.ts';
import { readAccountSummaries } from '../account-summary-queries.ts';

export function getAccountSummary({ loaders, services }: Context, id: UserId): MaybePromise<AccountSummary> {
  if (loaders.cache) return loaders.cache.accountSummary(id);
  const read = (ids: readonly UserId[]) => readAccountSummaries(services.database, { viewer: null, ids });
  return loaders.once('account summaries', () => new DataLoader(read)).load(id);
}
