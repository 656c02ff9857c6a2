import { t } from '../../../base/texts.ts';
import { showsReplies } from './preference.ts';

export function TimelineSettings() {
  return (
    <section>
      <h2>{t('timelines.settingsTitle')}</h2>
      <label class="check">
        <input type="checkbox" checked={showsReplies.value} onChange={(event) => (showsReplies.value = event.currentTarget.checked)} />
        {t('timelines.showReplies')}
      </label>
    </section>
  );
}
