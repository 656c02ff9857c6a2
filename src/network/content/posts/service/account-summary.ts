import type { Context } from '../../../model/context.ts';
import type { UserRow } from '../../../model/user-row.ts';
import { readAccountSummaries } from '../account-summary-queries.ts';
import type { AccountSummary } from '../account-summary-queries.ts';

export function getAccountSummaries({ services }: Context, users: readonly UserRow[]): Promise<readonly AccountSummary[]> {
  return readAccountSummaries(services.database, { viewer: null, ids: users.map(({ id }) => id) });
}
