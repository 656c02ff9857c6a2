import { computed } from '@preact/signals';
import { execute } from '../../../base/api.ts';
import { createPaged } from '../../model/pagination.ts';
import { storePost } from '../../model/posts.ts';
import { storeUser } from '../../model/users.ts';
import { lastChange } from './live.ts';
import { notificationsQuery, type NotificationGroup } from './operations.generated.ts';

export type Tab = 'ALL' | 'MENTIONS' | 'STRANGERS';

export type Entry = NotificationGroup & { readonly cursor: string };

/** If the top of the list grows beyond this, the list starts again. */
const topSizeMax = 40;

/** Creates the list for one tab. Entries after `since` are marked as new. */
export function createNotificationList(tab: Tab, since: string | null) {
  const variables = { only: tab === 'ALL' ? null : tab, since };
  // An entry stays highlighted after this visit has marked it.
  const highlighted = new Set<string>();

  function storeEntry({ cursor, node }: { readonly cursor: string; readonly node: NotificationGroup }): Entry {
    node.actors.forEach(storeUser);
    if (node.latest.post) storePost(node.latest.post);
    if (node.isNew) highlighted.add(node.latest.id);
    return { ...node, cursor, isNew: highlighted.has(node.latest.id) };
  }

  const paged = createPaged(notificationsQuery, variables, storeEntry);
  // An entry that has moved to the top is still on the older page where it was loaded.
  const pages = computed(() => {
    const seen = new Set<string>();
    return paged.pages.value.map((page) => page.filter(({ id }) => !seen.has(id) && seen.add(id)));
  });

  /** Reloads the entries above the second page, so that the reader keeps their place. */
  async function reloadTop(atLeast: string | undefined): Promise<void> {
    const before = paged.pages.peek()[1]?.[0]?.cursor;
    const found = before && (await execute(notificationsQuery, { ...variables, first: topSizeMax, before, atLeast: atLeast ?? null }));
    if (!found || found.page.pageInfo.hasNextPage) return paged.reload(atLeast);
    paged.pages.value = [found.page.edges.map(storeEntry), ...paged.pages.peek().slice(1)];
  }

  let shownChange = lastChange.peek();
  let queue = Promise.resolve();
  let isWaiting = false;

  /** Any number of calls during a request cause one further request. After an error, the list stays as it is. */
  function refresh(): void {
    if (isWaiting) return;
    isWaiting = true;
    queue = queue.then(() => {
      [isWaiting, shownChange] = [false, lastChange.peek()];
      return reloadTop(shownChange?.position).catch(() => undefined);
    });
  }

  return { ...paged, pages, refresh, refreshIfChanged: () => void (lastChange.peek() !== shownChange && refresh()) };
}
