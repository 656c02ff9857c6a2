import { shifted, type Position } from '../../../../events/position.ts';
import { viewerOf } from '../../../../gateway/context.ts';
import { all, when, type MaybePromise } from '../../../../platform/maybe-promise.ts';
import type { Page, PageRange } from '../../../../projections/pages.ts';
import type { Context } from '../../../model/context.ts';
import { waitForAtLeast, type AtLeast } from '../../../model/read-your-writes.ts';
import type { UserRow } from '../../../model/rows/user-row.ts';
import { readCachedCount, readCachedPage } from '../cached-reads.ts';
import { unreadMax, type NotificationKind, type NotificationList, type NotificationRow } from '../notification.ts';
import { countNewGroups, findGroupBounds, readGroups } from './queries.ts';
import type { ReactionGroup } from './rule.ts';
import type { GroupFilter, GroupList } from './scan.ts';
import { summarize, type Summary } from './summaries.ts';

export interface NotificationGroup extends Omit<Summary, 'latest'> {
  readonly latest: NotificationRow;
}

interface GroupSelection extends AtLeast {
  readonly only?: NotificationList | null;
  readonly kinds?: readonly NotificationKind[] | null;
}

const toFilter = ({ only, kinds }: GroupSelection): GroupFilter => ({ list: only ?? 'ALL', kinds, groupThreads: true });

function listOf(context: Context, filter: GroupFilter): GroupList {
  const { database, logId } = context.services;
  return { database, logId, recipient: viewerOf(context), filter };
}

export async function listGroups(context: Context, range: PageRange, selection: GroupSelection): Promise<Page<NotificationGroup>> {
  await waitForAtLeast(context, ['network'], selection.atLeast);
  return filterGroups(context, range, toFilter(selection));
}

export async function filterGroups(context: Context, range: PageRange, filter: GroupFilter): Promise<Page<NotificationGroup>> {
  const list = listOf(context, filter);
  const findRead = () => context.services.readMarkers.find(list.recipient);
  const page = await readCachedPage(context, range, ['groups', filter], () => readGroups(list, range, findRead));
  const actors = await all(page.rows.map(({ latest }) => context.loaders.shownUser(latest.actor)));
  // An account may have been suspended or deleted since the page was read.
  const rows = page.rows.flatMap((group, index) => (actors[index] ? { ...group, latest: { ...group.latest, actor: actors[index] } } : []));
  return { ...page, rows };
}

/** The number for a badge. */
export async function countUnreadGroups(context: Context, selection: GroupSelection): Promise<number> {
  viewerOf(context);
  await waitForAtLeast(context, ['network'], selection.atLeast);
  return countFilteredGroups(context, toFilter(selection), unreadMax);
}

export function countFilteredGroups(context: Context, filter: GroupFilter, max: number): Promise<number> {
  const list = listOf(context, filter);
  return readCachedCount(context, ['groups', filter, max], (read) => countNewGroups(list, read, max));
}

/** The group whose newest member this is. */
export async function getGroup(context: Context, latest: NotificationRow, filter: GroupFilter): Promise<NotificationGroup> {
  const [summary] = await summarize(listOf(context, filter), [{ ...latest, actor: latest.actor.id }], { end: shifted(latest.position, 1) });
  return { ...summary!, latest };
}

export function getGroupBounds(context: Context, group: ReactionGroup): Promise<{ after: Position; before: Position } | undefined> {
  return findGroupBounds(listOf(context, {}), group);
}

export function listActors({ loaders }: Context, { actorIds }: NotificationGroup): MaybePromise<UserRow[]> {
  return when(all(actorIds.map((id) => loaders.shownUser(id))), (users) => users.filter((user) => user !== null));
}
