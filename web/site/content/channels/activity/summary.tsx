import { Time } from '../../../../ui/time.tsx';
import { Badge } from '../../../components/badge.tsx';
import { summaryOf } from '../../posts/summary.ts';
import { unreadCountOf } from './joined.ts';
import type { JoinedChannel } from './operations.generated.ts';
import './activity.css';

/** It must be below 20, at which the server stops counting. */
const exactMax = 9;

export function UnreadBadge({ channel }: { readonly channel: JoinedChannel }) {
  return <Badge count={unreadCountOf(channel)} max={exactMax} />;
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
