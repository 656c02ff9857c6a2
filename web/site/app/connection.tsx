import { effect, signal } from '@preact/signals';
import { connection } from '../../base/live.ts';
import { t } from '../../base/texts.ts';
import { outbox } from '../model/outbox.ts';

const patienceMs = 1_500;
const goodNewsMs = 2_500;

/** A short break is nobody's business. A longer one is told, and so is its end. */
const told = signal<'' | 'lost' | 'back'>('');
let changing: ReturnType<typeof setTimeout> | undefined;
effect(() => {
  const isLost = connection.value === 'lost';
  clearTimeout(changing);
  if (isLost) changing = setTimeout(() => (told.value = 'lost'), patienceMs);
  else if (told.peek() === 'lost') {
    told.value = 'back';
    changing = setTimeout(() => (told.value = ''), goodNewsMs);
  }
});

export function Connection() {
  const waits = outbox.value.some(({ refusal }) => refusal === undefined);
  return (
    <div class="connection" role="status">
      {told.value === 'lost' && (
        <p>
          {t('connection.lost')} {waits ? t('connection.willSend') : t('connection.retrying')}
        </p>
      )}
      {told.value === 'back' && <p class="back">{t('connection.restored')}</p>}
    </div>
  );
}
