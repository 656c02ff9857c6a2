import { t } from '../../base/texts.ts';

/** Stands for a post where lists keep it, as threads do. It does not name the word: that is what its reader does not want to see. */
export function MutedText({ onShow }: { readonly onShow: () => void }) {
  const show = (event: Event) => {
    // The button goes.
    (event.currentTarget as Element).closest('article')?.focus({ preventScroll: true });
    onShow();
  };
  return (
    <p class="post-warning">
      <span>{t('Has a word that you have muted')}</span>
      <button type="button" class="button small" onClick={show}>
        {t('Show')}
      </button>
    </p>
  );
}
