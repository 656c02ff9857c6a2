import { useEffect, useMemo } from 'preact/hooks';
import { rich, t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { Icon } from '../../../ui/icon.tsx';
import { Time } from '../../../ui/time.tsx';
import { NameWithHost } from '../../components/names.tsx';
import { Excerpt } from '../../components/formatted-text.tsx';
import { UserAvatar } from '../../components/user-avatar.tsx';
import { ChannelLabel } from '../../content/channels/label.tsx';
import { summaryOf } from '../../content/posts/summary.ts';
import { threadPath, unreadRepliesOf, watchThread } from '../../content/threads/activity.ts';
import { FollowThreadButton } from '../../content/threads/follow-button.tsx';
import { cachedPost, postPath } from '../../model/posts.ts';
import { isMutedOrBlocked } from '../../model/users.ts';
import { cardLinkProps } from '../../navigation/router.ts';
import type { Notification } from './live.ts';

/** The one entry for a followed thread. One that has arrived through the subscription loads its thread itself. */
export function ThreadNotificationRow({ notification }: { readonly notification: Notification }) {
  const { actor, createdAt } = notification;
  const reply = notification.post && cachedPost(notification.post.id).value;
  const thread = useMemo(watchThread, []);
  useEffect(() => void (reply && !notification.thread && thread.refresh(reply.id)), [reply?.id]);
  if (!reply || isMutedOrBlocked(actor.handle)) return null;
  const { viewerFollowsThread = true, threadActivity: activity = notification.thread } = thread.state.value ?? {};
  const count = activity ? unreadRepliesOf(activity).length : 0;
  // The thread opens at its first new reply.
  const path = (activity && count > 0 && threadPath(activity)) || postPath(reply);
  const name = (
    <b>
      <NameWithHost of={actor} />
    </b>
  );
  return (
    <article class="notification" {...cardLinkProps(path)}>
      <Icon name="reply" />
      <div>
        <p class="notification-avatars">
          <a href={siteUrl(`/@${actor.handle}`)} aria-label={actor.name}>
            <UserAvatar handle={actor.handle} size="s" />
          </a>
          <Time at={createdAt} />
        </p>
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
