import { storedSignal } from '../../../base/storage.ts';
import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { fullTime } from '../../../ui/time.tsx';
import { restoredChannels } from '../../model/unread.ts';
import { viewer } from '../../model/viewer.ts';
import './home-notice.css';

const dismissed = storedSignal('dismissed restore', '');

/** Asks a manager to check the members of their private channels, because a restore may have undone removals. */
export function RestoredChannelsNotice() {
  if (!restoredChannels.value) return null;
  const { restoredAt, channels } = restoredChannels.value;
  // Several managers may share a browser.
  const key = `${viewer.value?.id} ${restoredAt}`;
  if (dismissed.value === key) return null;
  return (
    <section class="channel-home-notice">
      <p>{t('channels.restored', { time: fullTime(restoredAt) })}</p>
      <ul>
        {channels.map(({ id, name }) => (
          <li key={id}>
            <a href={siteUrl(`/channels/${id}?people=member`)}>
              <bdi>{name}</bdi>
            </a>
          </li>
        ))}
      </ul>
      <button class="button small" type="button" onClick={() => (dismissed.value = key)}>
        {t('announcements.dismiss')}
      </button>
    </section>
  );
}
