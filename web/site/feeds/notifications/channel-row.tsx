import { channelNotificationMessage, channelNotificationQuery, type DescribedKind } from '../../../../src/i18n/channel-notifications.ts';
import { rich, t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { Icon } from '../../../ui/icon.tsx';
import { fullTime, Time } from '../../../ui/time.tsx';
import { NameWithHost } from '../../components/names.tsx';
import { Excerpt } from '../../components/formatted-text.tsx';
import { UserAvatar } from '../../components/user-avatar.tsx';
import { isMutedOrBlocked } from '../../model/users.ts';
import { isViewer } from '../../model/viewer.ts';
import { cardLinkProps } from '../../navigation/router.ts';
import type { NotificationGroup } from './operations.generated.ts';

/** An invitation, a request to join, the answer to either, the use of a link, a new role, or the removal of the viewer's post. */
export function ChannelNotificationRow({ group: { actors, latest } }: { readonly group: NotificationGroup }) {
  const { kind, channel, removal, createdAt } = latest;
  const [actor] = actors;
  if (!actor || isMutedOrBlocked(actor.handle)) return null;
  // Where the managers stay unnamed, the viewer is given as the actor.
  const isNamed = !isViewer(actor.handle);
  const text = channel ? channelNotificationMessage(kind as DescribedKind, isNamed) : 'removals.removedNotice';
  const excerpt = removal?.post?.contentWarning ?? removal?.post?.text;
  const path = removal?.post || !channel ? '/standing/removed' : `/channels/${channel.id}${channelNotificationQuery(kind)}`;
  const values = {
    name: (
      <b>
        <NameWithHost of={actor} />
      </b>
    ),
    channel: (
      <b>
        <bdi>{channel?.name}</bdi>
      </b>
    ),
  };
  return (
    <article class="notification" {...cardLinkProps(path)}>
      <Icon name={channel ? 'channel' : 'bell'} />
      <div>
        <p class="notification-avatars">
          {isNamed ? (
            <a href={siteUrl(`/@${actor.handle}`)} aria-label={actor.name}>
              <UserAvatar handle={actor.handle} size="s" />
            </a>
          ) : (
            <a href={siteUrl(path)}>{rich(text, values)}</a>
          )}
          <Time at={createdAt} />
        </p>
        {isNamed && (
          <p>
            <a href={siteUrl(path)}>{rich(text, values)}</a>
          </p>
        )}
        {removal?.reason && (
          <blockquote class="notification-reason">{rich('removals.reason', { reason: <bdi>{removal.reason}</bdi> })}</blockquote>
        )}
        {removal && (
          <p class="notification-post">
            {excerpt ? <Excerpt text={excerpt} /> : t('channelNotices.postedAt', { time: fullTime(removal.postedAt) })}
          </p>
        )}
      </div>
    </article>
  );
}
