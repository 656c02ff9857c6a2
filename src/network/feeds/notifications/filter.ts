import type { UserId } from '../../../events/ids.ts';
import { comparePositions, positionParameter, type Position } from '../../../events/position.ts';
import { plainArray } from '../../../projections/postgres/database.ts';
import type { PostId } from '../../model/values/post-id.ts';
import { selectedKinds, type KindSelection, type NotificationKind, type NotificationList } from './notification.ts';
import { groupKeySql, periodSql, type ReactionGroup } from './groups/rule.ts';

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

export type Exclusion =
  | { readonly position: Position }
  /** The members of a group, by its key or by a value of `Notification.group`. */
  | { readonly group: string; readonly upTo?: Position }
  /** Leaves out nothing itself. The excluded groups of this kind and period are passed over without reading their members. */
  | Omit<ReactionGroup, 'postId'>;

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

/** An SQL condition: `THREAD` takes the place of `REPLY` and `CONVERSATION` in channels and followed threads. */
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

/**
 * Edits, ended polls, new posts and threads never count as coming from strangers, because the recipient chose what they are about. `THREAD`
 * stays among the kinds, so that the replies which it replaces are not listed a second time.
 */
const kindsByList: Readonly<Record<NotificationList, readonly NotificationKind[]>> = {
  ALL: allKinds,
  MENTIONS: ['MENTION', 'REPLY', 'CONVERSATION', 'QUOTE'],
  STRANGERS: allKinds.filter((kind) => kind !== 'EDIT' && kind !== 'POLL' && kind !== 'POST'),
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

/** Returns a key, and the last position that is excluded under it. Under the name of a kind, it is the period instead. */
function toLastExcluded(exclusion: Exclusion): [string, string] {
  if ('position' in exclusion) return [positionParameter(exclusion.position), positionParameter(exclusion.position)];
  if ('period' in exclusion) return [exclusion.kind, String(exclusion.period)];
  const { group, upTo } = exclusion;
  return [group, upTo ? positionParameter(upTo) : String(2n ** 63n - 1n)];
}

/** An SQL condition on the notification `event`. It reads no table. */
export function matchesFilter({ kinds, actor, post, excluded }: FilterSql): string {
  const keys = [
    'event.place::text',
    `event.kind || '-' || event.post_id`,
    groupKeySql('event.kind', 'event.post_id', periodSql('event.notified_at')),
  ];
  return `event.kind = any(${kinds}) and (event.actor = ${actor}) is not false and (event.post_id = ${post}) is not false
    and (${excluded} is null or event.place > greatest(-1, ${keys.map((key) => `(${excluded} ->> (${key}))::bigint`).join(', ')}))`;
}
