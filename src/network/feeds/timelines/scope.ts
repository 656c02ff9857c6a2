import { isListedFor } from '../../visibility/sql.ts';
import { hasMedia, isTopLevel } from '../../content/posts/tables.ts';
import { live } from '../../model/sql/live-schema.ts';
import type { PostRow } from '../../model/rows/post-row.ts';
import type { UserSql } from '../../visibility/accounts-sql.ts';
import { isShownOutsideChannel } from './channel-rule.ts';
import type { PostFilter } from './filters/filter.ts';
import { isOnAuthorsTimeline } from '../../visibility/timelines-sql.ts';

/** Whose posts a public timeline contains. */
export type TimelineScope = 'LOCAL' | 'REMOTE' | 'ALL';

export function isInScope({ remote }: Pick<PostRow, 'remote'>, scope: TimelineScope): boolean {
  return scope === 'ALL' || scope === (remote ? 'REMOTE' : 'LOCAL');
}

/** The entries of a public timeline. */
export interface PublicFilter extends Omit<PostFilter, 'tag'> {
  readonly scope: TimelineScope;
  /** Adds the first post of each thread in an open channel, unless the scope is `REMOTE`. */
  readonly includesChannels?: boolean | undefined;
}

/** Distinguishes the prepared statements, and the audiences of subscriptions. */
export const publicVariantOf = ({ scope, onlyMedia, replies, includesChannels }: PublicFilter): string =>
  `${scope}${onlyMedia ? ' media' : ''}${replies === false ? ' top' : ''}${includesChannels ? ' channels' : ''}`;

/** Selects the entries of a public timeline. `condition` ends with the order and the limit. */
export function publicEntriesSql(filter: PublicFilter, viewer: UserSql, condition: string): string {
  const { scope, onlyMedia, replies = true, includesChannels } = filter;
  // Each of these has its own index.
  const sources = [
    scope !== 'REMOTE' && `${isOnAuthorsTimeline} and remote is null and ${isListedFor(viewer)}`,
    scope !== 'LOCAL' && `not history and remote is not null and ${isListedFor(viewer)}`,
    scope !== 'REMOTE' &&
      includesChannels &&
      `in_open_channel and not history and in_reply_to is null and ${isShownOutsideChannel(viewer)}`,
  ]
    .filter((source) => typeof source === 'string')
    .map(
      (source) => `select place, id as post_id, null::uuid as reposted_by from ${live}.posts
      where ${source} and ${onlyMedia ? hasMedia : true} and ${replies || isTopLevel} and ${condition}`,
    );
  return sources.length === 1 ? sources[0]! : `select * from ((${sources.join(') union all (')})) entries where ${condition}`;
}
