import { signal, type ReadonlySignal } from '@preact/signals';
import { execute, type ApiError } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { showToast } from '../../../ui/toast.tsx';
import { mutate } from '../../model/mutate.ts';
import { storePost } from '../../model/posts.ts';
import { removeTrendMutation, restoreTrendMutation, trendsQuery, type TrendingHashtag, type TrendInput } from './operations.generated.ts';

type State = { readonly hashtags: readonly TrendingHashtag[]; readonly postIds: readonly string[] } | { readonly problem: string };

export interface Trends {
  /** Undefined until the first response. */
  readonly state: ReadonlySignal<State | undefined>;
  load(): Promise<void>;
  setRemoved(trend: TrendInput, isRemoved: boolean): Promise<void>;
}

export function createTrends(): Trends {
  const state = signal<State>();

  async function load(atLeast: string | null = null): Promise<void> {
    try {
      const { trendingHashtags, trendingPosts } = await execute(trendsQuery, { atLeast });
      for (const post of trendingPosts) storePost(post);
      state.value = { hashtags: trendingHashtags, postIds: trendingPosts.map(({ id }) => id) };
    } catch (error) {
      state.value = { problem: (error as ApiError).message };
    }
  }

  async function setRemoved(trend: TrendInput, isRemoved: boolean): Promise<void> {
    try {
      const { position } = await mutate(isRemoved ? removeTrendMutation : restoreTrendMutation, trend);
      showToast(isRemoved ? t('trends.removed') : t('trends.restored'));
      await load(position);
    } catch (error) {
      showToast((error as ApiError).message);
    }
  }

  void load();
  return { state, load, setRemoved };
}
