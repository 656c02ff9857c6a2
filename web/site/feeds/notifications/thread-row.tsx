import { useMemo } from 'preact/hooks';
import { rich, t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { Icon } from '../../../ui/icon.tsx';
import { NameWithHost } from '../../components/names.tsx';
import { Excerpt } from '../../components/formatted-text.tsx';
import { ChannelLabel } from '../../content/channels/label.tsx';
import { summaryOf } from '../../content/posts/summary.ts';
import { threadPath, unreadRepliesOf, watchThread } from '../../content/threads/activity.ts';
import { FollowThreadButton } from '../../content/threads/follow-button.tsx';
import { cachedPost, postPath } from '../../model/posts.ts';
import { isMutedOrBlocked } from '../../model/users.ts';
import { cardLinkProps } from '../../navigation/router.ts';
import { Avatars } from './avatars.tsx';
import type { NotificationGroup } from './operations.generated.ts';

/** The one entry for a followed thread. */
export function ThreadNotificationRow({ group }: { readonly group: NotificationGroup }) {
  const { post, createdAt, thread: activity } = group.latest;
  const reply = post && cachedPost(post.id).value;
  const thread = useMemo(watchThread, []);
  if (!reply || isMutedOrBlocked(reply.author.handle)) return null;
  const { viewerFollowsThread = true } = thread.state.value ?? {};
  // The thread's unread replies include those that have an entry of their own, and the group counts the latest even if it is read.
  const count = Math.min(group.count, activity ? unreadRepliesOf(activity).length : 0);
  // The thread opens at its first new reply.
  const path = (activity && count > 0 && threadPath(activity)) || postPath(reply);
  const name = (
    <b>
      <NameWithHost of={reply.author} />
    </b>
  );
  return (
    <article class="notification" {...cardLinkProps(path)}>
      <Icon name="reply" />
      <div>
        <Avatars of={group.actors} at={createdAt} />
        <p>
          <a href={siteUrl(path)}>{rich('threadFollows.replied', { name })}</a>
        </p>
        {reply.channel && <ChannelLabel channel={reply.channel} isPrivate={reply.channel.access !== 'OPEN'} />}
        <p class="post-context notification-thread">
          <bdi>{activity?.firstPost && summaryOf(activity.firstPost)}</bdi>
        </p>
        <p class="notification-post">
          <Excerpt text={summaryOf(reply)} />
        </p>
        <p class="notification-actions">
          <FollowThreadButton post={reply} thread={thread} isFollowing={viewerFollowsThread} />
          {count > 0 && <strong>{t('threadFollows.newReplies', { count })}</strong>}
        </p>
      </div>
    </article>
  );
}
