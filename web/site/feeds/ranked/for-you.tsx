import { isSmallCommunity } from '../../../base/site.ts';
import { rich, t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { Icon } from '../../../ui/icon.tsx';
import { Empty } from '../../components/empty.tsx';
import { NameWithHost } from '../../components/names.tsx';
import { PostRow } from '../../content/posts/post.tsx';
import { FollowButton } from '../../graph/relationships/user-row.tsx';
import { isMutedOrBlocked } from '../../model/users.ts';
import { RankedList } from './ranked-list.tsx';
import { useRanking, type RankedEntry, type Ranking } from './ranking.ts';

export const useForYou = (): Ranking => useRanking({ name: 'for-you', channels: isSmallCommunity.peek() });

export function ForYou({ ranking }: { readonly ranking: Ranking }) {
  return (
    <RankedList
      label={t('ranked.forYou')}
      ranking={ranking}
      renderItem={(entry) => (
        <PostRow
          key={entry.postId}
          id={entry.postId}
          reason={<Reason {...entry} />}
          authorAction={entry.stranger && <FollowButton handle={entry.stranger} />}
        />
      )}
      empty={<Empty title={t('common.empty')} text={t('ranked.forYouEmptyHint')} />}
    />
  );
}

const userReasons = {
  LIKED: { icon: 'heart', text: 'ranked.likedBy' },
  REPOSTED: { icon: 'repost', text: 'ranked.repostedBy' },
} as const;

const plainReasons = {
  POPULAR: { icon: 'trend', text: t('ranked.popular') },
  RECENT: { icon: 'clock', text: t('ranked.recent') },
  /** The user who liked or reposted the post has taken that back, or is hidden from the viewer. */
  OTHER: { icon: 'flock', text: t('ranked.suggested') },
} as const;

function Reason({ reason, reasonUser }: RankedEntry) {
  if (reason === 'FOLLOWED') return null;
  if ((reason === 'LIKED' || reason === 'REPOSTED') && reasonUser && !isMutedOrBlocked(reasonUser.handle)) {
    const { icon, text } = userReasons[reason];
    return (
      <p class="post-reason ranked-reason">
        <Icon name={icon} />
        <a href={siteUrl(`/@${reasonUser.handle}`)}>{rich(text, { name: <NameWithHost of={reasonUser} /> })}</a>
      </p>
    );
  }
  const { icon, text } = plainReasons[reason === 'POPULAR' || reason === 'RECENT' ? reason : 'OTHER'];
  return (
    <p class="post-reason ranked-reason">
      <Icon name={icon} />
      <span>{text}</span>
    </p>
  );
}
