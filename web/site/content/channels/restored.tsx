import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { fullTime } from '../../../ui/time.tsx';
import { dismissRestore, restoredChannels } from '../../model/restored-channels.ts';
import './restored.css';

/** Asks a manager to check the members of their private channels, because a restore may have undone removals. */
export function RestoredChannelsNotice() {
  if (!restoredChannels.value) return null;
  const { restoredAt, channels } = restoredChannels.value;
  return (
    <section class="restored-channels">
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
      <button class="button small" type="button" onClick={dismissRestore}>
        {t('announcements.dismiss')}
      </button>
    </section>
  );
}
