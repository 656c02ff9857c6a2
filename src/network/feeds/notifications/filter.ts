import type { UserId } from '../../../events/ids.ts';
import { comparePositions, positionParameter, type Position } from '../../../events/position.ts';
import { plainArray } from '../../../projections/postgres/database.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { selectedKinds, type KindSelection, type NotificationKind, type NotificationList } from './notification.ts';

// Every connection keeps the plans of its statements. All lists and filters therefore share one statement, and differ only in its parameters.

export interface NotificationFilter extends KindSelection {
  /** The default is `ALL`. */
  readonly list?: NotificationList;
  /** Adds the list `STRANGERS`. */
  readonly includesStrangers?: boolean;
  readonly actorId?: UserId | undefined;
  /** Only for likes and reposts. */
  readonly postId?: PostId | null;
  /** Leaves out everything up to and including this position. */
  readonly clearedUpTo?: Position | undefined;
  readonly except?: readonly Exclusion[];
}

/** A single notification, or the members of a group. A group is a `ReactionGroup` or a value of `Notification.group`. */
export type Exclusion = { readonly position: Position } | { readonly group: ReactionGroup | string; readonly upTo?: Position };

/** The likes of a post, its reposts, or the new followers, within one period. */
export interface ReactionGroup {
  readonly kind: 'LIKE' | 'REPOST' | 'FOLLOW';
  readonly postId: PostId | null;
  /** The time in milliseconds since the epoch, divided by `groupPeriodMs` and rounded down. */
  readonly period: number;
}

/**
 * Mastodon's groups also span at most 12 hours. Here the periods are fixed, so a group follows from the notification alone, and pages and
 * streams agree on it without storing anything.
 */
export const groupPeriodMs = 12 * 3_600_000;

export const keyOfGroup = ({ kind, postId, period }: ReactionGroup): string => `${kind}-${postId ?? ''}-${period}`;

/** `keyOfGroup` for the notification `event`. */
export const groupKeySql = `concat(event.kind, '-', event.post_id, '-', event.notified_at / ${groupPeriodMs})`;

/** A filter as SQL expressions. */
export type FilterSql = Readonly<Record<'kinds' | 'includesOrdinary' | 'includesStrangers' | 'actor' | 'post' | 'excluded', string>>;

export const filterParameters: FilterSql = {
  kinds: '$4::text[]',
  includesOrdinary: '$5::boolean',
  includesStrangers: '$6::boolean',
  actor: '$7::uuid',
  post: '$8::uuid',
  excluded: '$9::jsonb',
};

const allKinds = selectedKinds({ groupThreads: true });

/** An SQL condition: replies in channels notify as `THREAD`, and not as `REPLY` or `CONVERSATION`. */
export const groupsThreads = ({ kinds }: Pick<FilterSql, 'kinds'>): string => `('THREAD' = any(${kinds}))`;

/** The whole list `ALL`, with every kind. */
export const noFilter = (groupThreads: boolean): FilterSql => ({
  kinds: `'${plainArray(selectedKinds({ groupThreads }))}'::text[]`,
  includesOrdinary: 'true',
  includesStrangers: 'false',
  actor: 'null::uuid',
  post: 'null::uuid',
  excluded: 'null::jsonb',
});

/** Edits, ended polls, new posts and threads never count as coming from strangers, because the recipient chose what they are about. */
const kindsByList: Readonly<Record<NotificationList, readonly NotificationKind[]>> = {
  ALL: allKinds,
  MENTIONS: ['MENTION', 'REPLY', 'CONVERSATION', 'QUOTE'],
  STRANGERS: allKinds.filter((kind) => kind !== 'EDIT' && kind !== 'POLL' && kind !== 'POST' && kind !== 'THREAD'),
};

/** Applies `clearedUpTo`, which is a bound instead of a parameter. */
export function withoutCleared<Range extends { readonly before?: Position }>(range: Range, { clearedUpTo }: NotificationFilter): Range {
  return clearedUpTo && (!range.before || comparePositions(range.before, clearedUpTo) < 0) ? { ...range, before: clearedUpTo } : range;
}

/** A filter in PostgreSQL's text form, in the order of `filterParameters`. */
export function filterValues({
  list = 'ALL',
  includesStrangers,
  actorId,
  postId,
  except = [],
  ...selection
}: NotificationFilter): Readonly<Record<keyof FilterSql, string | null>> {
  return {
    kinds: plainArray(selectedKinds(selection).filter((kind) => kindsByList[list].includes(kind))),
    includesOrdinary: String(list !== 'STRANGERS'),
    includesStrangers: String(list === 'STRANGERS' || includesStrangers === true),
    actor: actorId ?? null,
    post: postId ?? null,
    excluded: except.length === 0 ? null : JSON.stringify(Object.fromEntries(except.map(toLastExcluded))),
  };
}

/** Returns a key, and the last position that is excluded under it. */
function toLastExcluded(exclusion: Exclusion): [string, string] {
  if ('position' in exclusion) return [positionParameter(exclusion.position), positionParameter(exclusion.position)];
  const { group, upTo } = exclusion;
  return [typeof group === 'string' ? group : keyOfGroup(group), upTo ? positionParameter(upTo) : String(2n ** 63n - 1n)];
}

/** An SQL condition on the notification `event`. It reads no table. */
export function matchesFilter({ kinds, actor, post, excluded }: FilterSql): string {
  const keys = ['event.place::text', `event.kind || '-' || event.post_id`, groupKeySql];
  return `event.kind = any(${kinds}) and (event.actor = ${actor}) is not false and (event.post_id = ${post}) is not false
    and (${excluded} is null or event.place > greatest(-1, ${keys.map((key) => `(${excluded} ->> (${key}))::bigint`).join(', ')}))`;
}
