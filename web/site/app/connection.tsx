import { effect, signal } from '@preact/signals';
import { connection } from '../../base/live.ts';
import { t } from '../../base/texts.ts';
import { outbox } from '../model/outbox.ts';

const lostDelayMs = 1_500;
const restoredShownMs = 2_500;

/** The banner to show. Brief disconnections show none. */
const banner = signal<'' | 'lost' | 'back'>('');
let timer: ReturnType<typeof setTimeout> | undefined;
effect(() => {
  const isLost = connection.value === 'lost';
  clearTimeout(timer);
  if (isLost) timer = setTimeout(() => (banner.value = 'lost'), lostDelayMs);
  else if (banner.peek() === 'lost') {
    banner.value = 'back';
    timer = setTimeout(() => (banner.value = ''), restoredShownMs);
  }
});

export function Connection() {
  const hasPendingPosts = outbox.value.some(({ refusal }) => refusal === undefined);
  return (
    <div class="connection" role="status">
      {banner.value === 'lost' && (
        <p>
          {t('connection.lost')} {hasPendingPosts ? t('connection.willSend') : t('connection.retrying')}
        </p>
      )}
      {banner.value === 'back' && <p class="back">{t('connection.restored')}</p>}
    </div>
  );
}
