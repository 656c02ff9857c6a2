import { t } from '../../../base/texts.ts';
import { Empty } from '../../components/empty.tsx';
import { PostRow } from '../../content/posts/post.tsx';
import { replaceQuery, route } from '../../navigation/router.ts';
import { FeedBar, RankedList } from './ranked-list.tsx';
import { useRanking, type Ranking } from './ranking.ts';

const periods = {
  day: { value: 'DAY', empty: t('ranked.noTopOfDay'), longer: 'week' },
  week: { value: 'WEEK', empty: t('ranked.noTopOfWeek'), longer: 'month' },
  month: { value: 'MONTH', empty: t('ranked.noTopOfMonth'), longer: undefined },
} as const;
type Period = keyof typeof periods;

const labels = { day: t('ranked.day'), week: t('ranked.week'), month: t('ranked.month') };
const offers = { week: t('ranked.showWeek'), month: t('ranked.showMonth') };

/** Opens the tab, whose address is such as `/channels/ID?top=week`. */
export const showTop = (period: Period = 'week'): void => replaceQuery(`?top=${period}`);

export const isTopShown = (): boolean => route.value.query.has('top');

function chosenPeriod(): Period {
  const period = route.value.query.get('top');
  return period === 'day' || period === 'month' ? period : 'week';
}

export const useChannelTop = (channel: string, version: string): Ranking =>
  useRanking({ name: 'top', source: { channel }, period: periods[chosenPeriod()].value }, version);

/** A channel's threads with the most likes, reposts and replies. */
export function ChannelTop({ ranking }: { readonly ranking: Ranking }) {
  const period = chosenPeriod();
  const { empty, longer } = periods[period];
  return (
    <>
      <FeedBar label={t('ranked.period')} choices={labels} chosen={period} onChoose={showTop} ranking={ranking} />
      <RankedList
        label={t('ranked.topPosts')}
        ranking={ranking}
        renderItem={({ postId }) => <PostRow key={postId} id={postId} />}
        empty={
          <Empty title={empty} text={t('ranked.noTopHint')}>
            {longer && (
              <button class="button" type="button" onClick={() => showTop(longer)}>
                {offers[longer]}
              </button>
            )}
          </Empty>
        }
      />
    </>
  );
}
