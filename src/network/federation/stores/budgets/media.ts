import { limits } from '../../../../config/limits.ts';
import type { UserId } from '../../../../events/ids.ts';
import { FetchFailed } from '../../protocol/fetch-failed.ts';
import type { FederatingServices } from '../../server/services.ts';

/**
 * Runs `work`, which downloads and decodes one file, and charges its time to the server of the account that shows the file, even if it fails.
 * The files of followed accounts are free. Call it once the work has left its queue, so that waiting is not charged.
 * @throws {FetchFailed} `unavailable` if the server has used up its budget, or what `work` throws.
 */
export async function chargeDownload<Result>(
  { clock, federation: { budgets } }: FederatingServices,
  { server, owner }: { readonly server: string; readonly owner: UserId },
  work: () => Promise<Result>,
): Promise<Result> {
  if (await budgets.isFollowed(owner)) return work();
  if (!(await budgets.charge(server, 'MEDIA', limits.budgetDownloadMsMin / 1_000)))
    throw new FetchFailed('unavailable', `${server} has used up its daily budget for media`);
  const startedAt = clock.monotonicMs();
  try {
    return await work();
  } finally {
    const moreMs = clock.monotonicMs() - startedAt - limits.budgetDownloadMsMin;
    if (moreMs > 0) await budgets.charge(server, 'MEDIA', moreMs / 1_000);
  }
}
