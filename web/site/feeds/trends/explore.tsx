import { t } from '../../../base/texts.ts';
import type { MenuItem } from '../../../ui/menu.tsx';
import { Spinner } from '../../../ui/spinner.tsx';
import { CommunityHeader } from '../../components/community-header.tsx';
import { Empty } from '../../components/empty.tsx';
import { PostRow } from '../../content/posts/post.tsx';
import { role } from '../../identity/roles/role.ts';
import { useViewCache } from '../../navigation/use-view-cache.ts';
import { replaceQuery, route } from '../../navigation/router.ts';
import { ForYou, useForYou } from '../ranked/for-you.tsx';
import { FeedBar } from '../ranked/ranked-list.tsx';
import { HashtagRow } from './hashtag-row.tsx';
import type { TrendInput } from './operations.generated.ts';
import { RemovedTrends } from './removed.tsx';
import { createTrends, type Trends } from './trends.ts';
import './explore.css';

const views = { forYou: t('ranked.forYou'), trending: t('ranked.trending') };

export function Explore() {
  const isTrending = route.value.query.has('trending');
  const ranking = useForYou();
  return (
    <>
      <CommunityHeader />
      <FeedBar
        label={t('trends.explore')}
        choices={views}
        chosen={isTrending ? 'trending' : 'forYou'}
        onChoose={(view) => replaceQuery(view === 'trending' ? '?trending' : '')}
        ranking={isTrending ? undefined : ranking}
      />
      {isTrending ? <Trending /> : <ForYou ranking={ranking} />}
    </>
  );
}

function Trending() {
  const trends = useViewCache('trends', createTrends);
  return (
    <>
      <TrendLists trends={trends} />
      {role.value && <RemovedTrends trends={trends} />}
    </>
  );
}

function TrendLists({ trends }: { readonly trends: Trends }) {
  const state = trends.state.value;
  if (state === undefined) return <Spinner />;
  if ('problem' in state)
    return (
      <div class="list-end" role="alert">
        <p>{state.problem}</p>
        <button class="button" type="button" onClick={() => void trends.load()}>
          {t('common.retry')}
        </button>
      </div>
    );
  const { hashtags, postIds } = state;
  if (hashtags.length + postIds.length === 0) return <Empty title={t('trends.empty')} text={t('trends.emptyHint')} />;
  const staffItems = (trend: TrendInput) =>
    role.value
      ? (): MenuItem[] => [{ icon: 'trend', text: t('trends.remove'), run: () => void trends.setRemoved(trend, true) }]
      : undefined;
  return (
    <>
      {hashtags.length > 0 && (
        <section class="trends">
          <h2>{t('trends.hashtags')}</h2>
          {hashtags.map((hashtag) => (
            <HashtagRow key={hashtag.tag} hashtag={hashtag} more={staffItems({ tag: hashtag.tag })} />
          ))}
        </section>
      )}
      {postIds.length > 0 && (
        <section class="trends">
          <h2>{t('trends.posts')}</h2>
          {postIds.map((postId) => (
            <PostRow key={postId} id={postId} more={staffItems({ postId })} />
          ))}
        </section>
      )}
    </>
  );
}
