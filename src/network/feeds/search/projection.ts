import { createProjection } from '../../../projections/tables/create-projection.ts';
import { accountCleanup, deletedAccounts } from './account-cleanup.ts';
import { wordTables } from './tables.ts';
import { hiddenPostIds, postHiding } from '../../content/removals/hiding.ts';

/**
 * Increment this in any release that changes a table or its terms, and list the old schema under `formerSchemas`. Increment `tablesVersion`
 * too, because that is how nodes know when the old schema can be dropped.
 */
const version = 5;

export const searchSchema = `search${version}`;

/** The search index for posts. It is expensive to write and reads no other table, so it advances independently of the timelines. */
export const searchProjection = createProjection({
  name: 'search',
  schema: searchSchema,
  version,
  formerSchemas: ['search1', 'search2', 'search3', 'search4'],
  isAuxiliary: true,
  weight: 3,
  // Search has no subscribers, and a query that needs newer rows ends the pause.
  pauseMs: { min: 5, max: 25, withoutWaiters: 250 },
  tables: [...wordTables, deletedAccounts, hiddenPostIds],
  hiding: postHiding,
  cleanUp: accountCleanup,
});
