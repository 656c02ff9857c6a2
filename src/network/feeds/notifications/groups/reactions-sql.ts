import type { Order } from '../../../../projections/pages.ts';
import { live } from '../../../model/sql/live-schema.ts';
import type { UserSql } from '../../../visibility/accounts-sql.ts';
import type { Source } from '../source.ts';
import { selectStored } from '../stored.ts';
import { isReaction, reactionColumns } from '../table.ts';
import { groupKeySql, reactionKinds } from './rule.ts';

const { period, subject } = reactionColumns;

/** Selects the members of a row that has `kind`, `period` and `subject`. The subject is the post or, for follows, the recipient. */
export const selectReactions = (recipient: UserSql, group: string): string =>
  `${selectStored(recipient)} and ${isReaction} and (kind, ${period}, ${subject}) = (${group}.kind, ${group}.period, ${group}.subject)`;

/** The position up to which the filter leaves out the members of such a row. */
export const excludedUpTo = (excluded: string, group: string): string =>
  `coalesce((${excluded} ->> ${groupKeySql(`${group}.kind`, `case when ${group}.kind <> 'FOLLOW' then ${group}.subject end`, `${group}.period`)})::bigint, -1)`;

/** Selects the first and the last position in such a row, as `oldest` and `newest`. For `min` and `max`, PostgreSQL would read every member. */
export function selectSpan(recipient: UserSql, group: string): string {
  const end = (order: Order) => `(select place from (${selectReactions(recipient, group)}) member order by place ${order} limit 1)`;
  return `select ${end('asc')} as oldest, ${end('desc')} as newest`;
}

/**
 * Replaces a kind of `selectCommon` if the filter names a period for it. A post can get any number of likes, so this steps through the index
 * from one group of that period to the next. The clocks of two nodes can disagree, so it includes the adjacent periods.
 */
export const skippingSource: Source = {
  kinds: reactionKinds,
  hasRows: ({ filter }) => `${filter.excluded} ?| '{${reactionKinds.join()}}' and ${filter.actor} is null`,
  rows({ recipient, filter, nearest }) {
    const selectOutside = (condition: string) =>
      nearest(`${selectStored(recipient)} and kind = skipped.kind and not is_channel_reply and ${condition}`);
    return `select found.* from (select chosen.kind, (${filter.excluded} ->> chosen.kind)::bigint as period
        from unnest(${filter.kinds}) chosen (kind) where ${filter.excluded} ? chosen.kind offset 0) skipped
      cross join lateral (
        with recursive near (kind, period, subject) as (
          select skipped.kind, skipped.period - 1, '00000000-0000-0000-0000-000000000000'::uuid
          union all select near.kind, next.* from near, lateral (select ${period}, ${subject} from ${live}.notifications
            where recipient = ${recipient} and kind = near.kind and ${isReaction}
              and (${period}, ${subject}) > (near.period, near.subject) order by 1, 2 limit 1) next (period, subject)
          where next.period <= skipped.period + 1),
        span as materialized (select coalesce(min(oldest), 0) as oldest, coalesce(max(newest), 0) as newest
          from near, lateral (${selectSpan(recipient, 'near')} offset 0) each where near.period = skipped.period)
        ${selectOutside('place < (select oldest from span)')} union all ${selectOutside('place > (select newest from span)')}
        union all select member.* from near cross join lateral ${nearest(`${selectReactions(recipient, 'near')}
          and place > greatest((select oldest - 1 from span), ${excludedUpTo(filter.excluded, 'near')}) and place <= (select newest from span)`)} member) found`;
  },
  isValid: () => 'event.is_valid',
};
