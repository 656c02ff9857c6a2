import { live } from '../../model/sql/live-schema.ts';
import type { UserSql } from '../../visibility/accounts-sql.ts';
import type { FilterSql } from './filter.ts';
import type { NotificationKind } from './notification.ts';

/**
 * Where the less common kinds of notification come from, and the rules that only they have. Each function returns SQL. List a new source in
 * candidates-sql.ts. It costs a user who has no such notifications only `hasRows`, whereas every page pays for a rule in rules-sql.ts.
 */
export interface Source {
  readonly kinds: readonly NotificationKind[];
  /** A cheap condition that holds whenever `rows` is not empty. */
  hasRows(scope: Pick<SourceScope, 'recipient' | 'filter'>): string;
  /**
   * Selects `place`, `kind`, `actor`, `post_id` and `notified_at`, and any columns that the other functions need. An index must have the
   * rows in the order of `place`. To combine several such lists, restrict each with `nearest`.
   */
  rows(scope: SourceScope): string;
  /** A condition on the row `event`. In `rows`, a search for the next valid row could read far beyond the end of the page. */
  isValid?(scope: SourceScope): string;
  /** A JSON object with the `Details` of the row `event`. */
  details?(scope: SourceScope): string;
}

export interface SourceScope {
  readonly recipient: UserSql;
  readonly filter: Pick<FilterSql, 'kinds' | 'actor' | 'excluded'>;
  /** Restricts a query to the rows that the page needs next, and puts it in parentheses. */
  readonly nearest: (rows: string) => string;
  /** The same for rows whose notifications may be listed one position lower. */
  readonly nearestOrAbove: (rows: string) => string;
}

/** Reads a table of several kinds without passing over unwanted ones. It needs an index on (recipient, kind, place). */
export const forEachKind = ({ filter, nearest }: SourceScope, kinds: readonly NotificationKind[], rows: string): string =>
  `select found.* from unnest(${filter.kinds}) chosen (kind) cross join lateral ${nearest(`${rows} and kind = chosen.kind`)} found
    where chosen.kind = any('{${kinds.join()}}')`;

/** Evaluates an expression on the row `post` of the notification `event`. It is null if there is none. */
export const ofPost = (expression: string): string => `(select ${expression} from ${live}.posts post where post.id = event.post_id)`;
