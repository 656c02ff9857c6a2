import { useEffect } from 'preact/hooks';
import { locale, t } from '../../../../base/texts.ts';
import { siteUrl } from '../../../../base/urls.ts';
import { isWide } from '../../../components/screen.ts';
import { route } from '../../../navigation/router.ts';
import { ChannelImage } from '../summary.tsx';
import { joinedChannels, unreadCountOf, watchJoined } from './joined.ts';
import { UnreadBadge } from './summary.tsx';

const linksMax = 10;

/** Watches the viewer's channels, and on a wide screen lists the most recently active ones. They are sorted by name, so that a post moves no link. */
export function ChannelLinks() {
  useEffect(watchJoined, []);
  const channels = joinedChannels.value?.slice(0, linksMax).toSorted((one, other) => one.name.localeCompare(other.name, locale));
  if (!isWide.value || !channels?.length) return null;
  return (
    <ul class="joined-channels" aria-label={t('channels.yours')}>
      {channels.map((channel) => {
        const path = `/channels/${channel.id}`;
        return (
          <li key={channel.id}>
            <a
              href={siteUrl(path)}
              class={unreadCountOf(channel) > 0 ? 'has-unread' : undefined}
              aria-current={route.value.path === path ? 'page' : undefined}
            >
              <ChannelImage id={channel.id} source={channel.picture?.previewUrl} />
              <bdi>{channel.name}</bdi>
              <UnreadBadge channel={channel} />
            </a>
          </li>
        );
      })}
    </ul>
  );
}
