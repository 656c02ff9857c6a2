import { t } from '../../base/texts.ts';
import { showToast } from '../../ui/toast.tsx';

/** Copies text to the clipboard. The Clipboard API needs HTTPS and permission, so this falls back to copying a selection. */
export async function copyToClipboard(text: string): Promise<void> {
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    if (!copySelected(text)) {
      prompt(t('common.copyManually'), text);
      return;
    }
  }
  showToast(t('common.copied'));
}

function copySelected(text: string): boolean {
  const field = document.createElement('textarea');
  field.value = text;
  field.readOnly = true;
  Object.assign(field.style, { position: 'fixed', opacity: '0' });
  const before = document.activeElement as HTMLElement | null;
  document.body.append(field);
  field.select();
  // oxlint-disable-next-line typescript/no-deprecated -- there is no other way without HTTPS
  const isCopied = document.execCommand('copy');
  field.remove();
  before?.focus({ preventScroll: true });
  return isCopied;
}
