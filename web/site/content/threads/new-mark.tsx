import { t } from '../../../base/texts.ts';
import './new-mark.css';

/** Highlights the element that contains it, which must be positioned, as new. */
export function NewMark() {
  return (
    <span class="new-mark">
      <span class="visually-hidden">{t('notifications.new')}</span>
    </span>
  );
}
