import { storedSignal } from '../../../base/storage.ts';
import { t } from '../../../base/texts.ts';
import { deletedChannels } from '../../model/unread.ts';
import { viewer } from '../../model/viewer.ts';
import './home-notice.css';

const dismissed = storedSignal('dismissed deleted channels', '');

/** Several members may share a browser. */
const keyOf = ({ id }: { readonly id: string }): string => `${viewer.value?.id}/${id}`;

/** Tells a member why a channel has disappeared. */
export function DeletedChannelsNotice() {
  const channels = deletedChannels.value.filter((channel) => !dismissed.value.includes(keyOf(channel)));
  if (channels.length === 0) return null;
  return (
    <section class="channel-home-notice">
      {channels.map(({ id, name }) => (
        <p key={id}>{t('channelCases.deletedNotice', { name: name || '…' })}</p>
      ))}
      <button class="button small" type="button" onClick={() => (dismissed.value = deletedChannels.value.map(keyOf).join())}>
        {t('announcements.dismiss')}
      </button>
    </section>
  );
}
