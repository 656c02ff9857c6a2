import { t } from '../../../base/texts.ts';
import { Icon } from '../../../ui/icon.tsx';
import { cachedPost } from '../../model/posts.ts';
import { useWatchedPosts } from '../edits/use-changes.ts';
import { PostRow } from '../posts/post.tsx';
import { summaryOf } from '../posts/summary.ts';
import { Fold } from './fold.tsx';
import { pinnedIds } from './membership.ts';

/** A channel's pinned posts, folded into one line. They also keep their places in the timeline. */
export function PinnedPosts({ channelId }: { readonly channelId: string }) {
  const posts = (pinnedIds.value[channelId] ?? []).flatMap((id) => cachedPost(id).value ?? []);
  useWatchedPosts(posts.map(({ id }) => id));
  if (posts.length === 0) return null;
  const line = (
    <>
      <Icon name="pin" />
      <b>{t('channels.pinnedCount', { count: posts.length })}</b> <bdi>{summaryOf(posts[0]!)}</bdi>
    </>
  );
  return (
    <Fold name="pins" line={line}>
      {posts.map(({ id }) => (
        <PostRow key={id} id={id} isPinned />
      ))}
    </Fold>
  );
}
