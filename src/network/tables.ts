import { createProjection } from '../projections/tables/create-projection.ts';
import { stateOriginTable } from './state-loss.ts';
import { accountCleanup } from './account-cleanup.ts';
import type { Projection } from '../projections/projection.ts';
import { live, tablesVersion } from './model/sql/live-schema.ts';
import type { NonEmpty } from '../events/event-log.ts';
import { statisticsProjection } from '../projections/statistics/projection.ts';
import { consumers, features } from './registry.ts';
import { inWriteOrder } from '../projections/tables/write-order.ts';
import type { StateTableSql } from '../projections/migrate-schema.ts';
import { unrecordedRowsTable } from './model/unrecorded-rows/table.ts';
import { searchProjection } from './feeds/search/projection.ts';
import { checkpointTableSqlOf } from './model/jobs/log-consumer.ts';
import { postHiding } from './content/removals/hiding.ts';

const tables = inWriteOrder(features.flatMap((feature) => feature.tables ?? []));

/** Users, the social graph, posts and reactions. Timelines join these tables, so they share one projection and one checkpoint. */
export const networkProjection = createProjection({
  name: 'network',
  schema: live,
  formerSchemas: ['network', 'network2', 'network3', 'network4', 'network5', 'network6', 'network7', 'network8'],
  version: tablesVersion,
  // This is more than all other projections together, so it gets a node to itself.
  weight: 6,
  tables,
  hiding: postHiding,
  afterBatch: features.flatMap(({ afterBatch = [] }) => afterBatch),
  functions: features.flatMap(({ functions = [] }) => functions),
  cleanUp: accountCleanup(tables),
});

export const projections: NonEmpty<Projection> = [networkProjection, statisticsProjection, searchProjection];

/** The SQL that creates the tables outside the log. */
export const stateTableSql: readonly StateTableSql[] = [
  stateOriginTable,
  unrecordedRowsTable,
  ...features.flatMap(({ state }) => state?.migrations ?? []),
  ...consumers.map(checkpointTableSqlOf),
];
