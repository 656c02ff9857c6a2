import type { Order } from '../../../projections/pages.ts';
import type { SqlFunction } from '../../../projections/projection.ts';
import { live } from '../../model/sql/live-schema.ts';
import { channelPostSource, plainNewPostSource, singleChannelPostSource } from './of-channel-posts.ts';
import { channelSource } from './of-channels/sql.ts';
import { recordSource } from './of-records.ts';
import { threadReplySource, threadSource } from './of-threads.ts';
import { postUpdateSource } from './post-updates.ts';
import { channelRequestSource, followRequestSource } from './requests.ts';
import type { Source, SourceScope } from './source.ts';
import { oneActorSource, selectCommon } from './stored.ts';
import { skippingSource } from './groups/reactions-sql.ts';
import { approvalSource } from './approvals.ts';

// PostgreSQL sets up every scan of a plan before it reads a row, whether or not the scan is needed. For all sources together, that takes
// longer than reading a page. A page therefore has only the common kinds in its own plan. It gets the others from a function, in which each
// source has a separate plan that is set up only if the recipient has such rows.

const sharedSources: readonly Source[] = [
  oneActorSource,
  followRequestSource,
  approvalSource,
  postUpdateSource,
  recordSource,
  channelSource,
  channelRequestSource,
];

const sources = [...sharedSources, plainNewPostSource, channelPostSource, threadSource, skippingSource];

/** SQL expressions that select the nearest `size` candidates between two positions. Several candidates can have the same position. */
export interface Batch extends Pick<SourceScope, 'recipient' | 'filter'> {
  readonly below: string;
  readonly above: string;
  readonly order: Order;
  readonly size: string;
}

const columns = 'place bigint, kind text, actor uuid, post_id uuid, notified_at bigint, is_valid boolean, details json';

export const firstRowsOf = ({ order, size }: Batch): string => `order by place ${order} fetch first (${size}) rows with ties`;

/** Selects a batch from each source. They still have to be merged. */
export function selectCandidates(batch: Batch): string {
  const { recipient, filter, below, above, order, size } = batch;
  const scope = scopeOf(batch);
  const areNeeded = sources.map((source) => `${filter.kinds} && '{${source.kinds.join()}}' and ${source.hasRows(scope)}`);
  const values = [recipient, filter.kinds, filter.actor, filter.excluded, below, above, size, `array[${areNeeded.join(', ')}]`];
  return `${selectCommon(scope)} union all select * from ${live}.${functionName(order)}(${values.join(', ')}) as others (${columns})`;
}

/** The same without the function, for one position. A statement for many recipients then sets up each source only once. */
export function selectCandidatesInline(batch: Batch, groupThreads: boolean): string {
  const scope = scopeOf(batch);
  const others = [...sharedSources, ...(groupThreads ? [singleChannelPostSource, threadReplySource] : [plainNewPostSource])];
  return [selectCommon(scope), ...others.map((source) => selectFrom(source, scope))].join(' union all ');
}

const functionName = (order: Order): string => `notification_candidates_${order}`;

export const candidateFunctions = (['asc', 'desc'] as const).map((order): SqlFunction => {
  const filter = { kinds: '$2', actor: '$3', excluded: '$4' };
  const scope = scopeOf({ recipient: '$1', filter, below: '$5', above: '$6', order, size: '$7' });
  const steps = sources.map((source, index) => `if $8[${index + 1}] then return query ${selectFrom(source, scope)}; end if;`);
  return {
    name: functionName(order),
    parameters: 'uuid, text[], uuid, jsonb, bigint, bigint, bigint, boolean[]',
    body: `begin ${steps.join('\n')} end`,
  };
});

function scopeOf(batch: Batch): SourceScope {
  const { recipient, filter, below, above } = batch;
  return {
    recipient,
    filter,
    nearest: (rows) => `(select * from (${rows}) listed where place < ${below} and place > ${above} ${firstRowsOf(batch)})`,
    nearestOrAbove: (rows) =>
      `(select * from (${rows}) listed where place <= ${below} and place > ${above} ${firstRowsOf({ ...batch, size: `${batch.size} + 1` })})`,
  };
}

function selectFrom(source: Source, scope: SourceScope): string {
  return `select place, kind, actor, post_id, notified_at, (${source.isValid?.(scope) ?? 'true'}) is true as is_valid,
    ${source.details?.(scope) ?? 'null::json'} as details from ${scope.nearest(source.rows(scope))} event`;
}
