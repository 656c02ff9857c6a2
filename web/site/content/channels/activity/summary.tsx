import { t } from '../../../../base/texts.ts';
import { Time } from '../../../../ui/time.tsx';
import { Badge } from '../../../components/badge.tsx';
import { summaryOf } from '../../posts/summary.ts';
import type { ThreadActivity } from '../../threads/activity.generated.ts';
import { leadOf, unreadRepliesOf } from '../../threads/activity.ts';
import { unreadCountOf } from './joined.ts';
import type { JoinedChannel } from './operations.generated.ts';
import './activity.css';

/** It must be below 20, at which the server stops counting. */
const exactMax = 9;

export function UnreadBadge({ channel }: { readonly channel: JoinedChannel }) {
  return <Badge count={unreadCountOf(channel)} max={exactMax} />;
}

/** One line that says what is new in a thread, and which thread it is. */
export function ThreadSummary({ thread }: { readonly thread: ThreadActivity }) {
  const count = unreadRepliesOf(thread).length;
  const lead = leadOf(thread);
  return (
    <span class="thread-summary">
      <strong>{count > 0 ? t('threadFollows.newReplies', { count }) : t('channels.unreadPost')}</strong>{' '}
      <bdi>{lead && summaryOf(lead)}</bdi>
    </span>
  );
}

/** A one-line preview of a channel's latest post. */
export function LatestPost({ post }: { readonly post: NonNullable<NonNullable<JoinedChannel['viewerActivity']>['latestPost']> }) {
  return (
    <p class="channel-latest">
      <bdi>{post.author.name}</bdi>
      <bdi>{summaryOf(post)}</bdi>
      <Time at={post.createdAt} />
    </p>
  );
}
