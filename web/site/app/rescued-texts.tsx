import { t } from '../../base/texts.ts';
import { rescuedTexts } from '../../base/unsaved.ts';
import { Dialog } from '../../ui/dialog.tsx';
import { copyToClipboard } from '../components/clipboard.ts';
import '../../ui/form.css';

/** Returns the text of a form that disappeared. The user may still be typing, so only a button closes this dialog. */
export function RescuedTexts() {
  const text = rescuedTexts.value.join('\n\n');
  return (
    <Dialog title={t('unsaved.rescuedTitle')} isPersistent onClose={() => (rescuedTexts.value = [])}>
      <div class="form">
        <label class="field">
          <span>{t('unsaved.rescuedHint')}</span>
          <textarea class="input" dir="auto" rows={8} readOnly value={text} />
        </label>
        <button class="button main" type="button" onClick={() => void copyToClipboard(text)}>
          {t('common.copy')}
        </button>
      </div>
    </Dialog>
  );
}
