import { useEffect, useMemo } from 'preact/hooks';
import { ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { showToast } from '../../../ui/toast.tsx';
import { createPaged, type Paged } from '../../model/pagination.ts';
import { storePost } from '../../model/posts.ts';
import type { UserName } from '../../model/types.ts';
import { storeUser } from '../../model/users.ts';
import { route } from '../../navigation/router.ts';
import { useHistoryState } from '../../navigation/use-history-state.ts';
import { cachedView } from '../../navigation/view-cache.ts';
import { rankedFeedQuery, type FeedPeriod, type FeedReason, type RankedFeedQuery } from './operations.generated.ts';

/** The loaded pages of a ranked feed. */
export interface Ranking extends Paged<RankedEntry> {
  /** Ranks the posts again, and returns to the top of the page. */
  refresh(): Promise<void>;
}

/** The post itself is in the post cache. */
export interface RankedEntry {
  readonly cursor: string;
  readonly postId: string;
  readonly reason: FeedReason;
  readonly reasonUser: UserName | null;
  /** The author, if the viewer did not follow them when the page loaded. */
  readonly stranger: string | undefined;
}

interface Feed {
  readonly name: 'top' | 'for-you';
  readonly source?: { readonly channel: string };
  readonly period?: FeedPeriod;
  readonly channels?: boolean;
}

/** Someone who returns through the navigation after this long gets a new ranking. Back always restores the old one. */
const resumeMsMax = 30 * 60_000;

/**
 * Returns the ranking of this visit to the page. It loads when it is first shown.
 * @param version Starts a new ranking whenever it changes.
 */
export function useRanking(feed: Feed, version = ''): Ranking {
  const { key } = route.value;
  // A resumed page has a new key, but its scroll position only makes sense in the ranking that it had.
  const [visit, saveVisit] = useHistoryState('ranking', key);
  const name = `ranking ${JSON.stringify(feed)} ${version} ${visit}`;
  const ranking = useMemo(() => cachedView(name, () => createRanking(feed)), [name]);
  useEffect(() => {
    saveVisit(visit);
    ranking.showAt(key);
  }, [ranking, key]);
  return ranking;
}

function createRanking(feed: Feed) {
  const paged = createPaged(rankedFeedQuery, feed, storeEntry);
  let rankedAt = Date.now();
  let shownAt: string | undefined;

  async function rankAgain(): Promise<void> {
    const { key } = route.peek();
    rankedAt = Date.now();
    await paged.reload();
    if (route.peek().key === key) scrollTo(0, 0);
  }

  return {
    ...paged,
    async refresh() {
      await rankAgain();
      const state = paged.state.peek();
      // The order may be the same as before, and the list shows an error only at its end.
      if (state !== 'loading') showToast(state instanceof ApiError ? state.message : t('ranked.refreshed'));
    },
    showAt(key: string): void {
      if (shownAt !== key && Date.now() - rankedAt > resumeMsMax) void rankAgain();
      shownAt = key;
    },
  };
}

function storeEntry({ cursor, reason, reasonUser, node }: RankedFeedQuery['page']['edges'][number]): RankedEntry {
  storePost(node);
  if (reasonUser) storeUser(reasonUser);
  return { cursor, postId: node.id, reason, reasonUser, stranger: node.author.viewerFollows ? undefined : node.author.handle };
}
