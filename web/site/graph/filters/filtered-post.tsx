import { t } from '../../../base/texts.ts';

/** Replaces a filtered post until the reader asks to see it. */
export function FilteredPost({ warning, onShow }: { readonly warning: string; readonly onShow: () => void }) {
  const show = (event: Event) => {
    // Move focus, because the button is about to disappear.
    (event.currentTarget as Element).closest('article')?.focus({ preventScroll: true });
    onShow();
  };
  return (
    <p class="post-warning">
      <span>{warning}</span>
      <button type="button" class="button small" onClick={show}>
        {t('common.show')}
      </button>
    </p>
  );
}
