import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { registerOverlay } from '../base/overlays.ts';
import { t } from '../base/texts.ts';
import { asksBeforeDiscarding } from '../base/unsaved.ts';
import { Icon } from './icon.tsx';
import './dialog.css';

interface DialogProps {
  readonly title: string;
  /** Only the close button closes it. */
  readonly isPersistent?: boolean;
  readonly onClose: () => void;
  readonly children: ComponentChildren;
}

/** A modal dialog that is open while it is mounted. Escape and the Back button close it, after asking if a form in it has changed. */
export function Dialog({ title, isPersistent = false, onClose, children }: DialogProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  // A layout effect runs before the children's effects, which may move focus.
  useLayoutEffect(() => {
    const opened = dialog.current!;
    opened.showModal();
    // Focus the first field instead of the close button.
    opened.querySelector<HTMLElement>('input:not([readonly], [hidden], [data-secondary]), textarea')?.focus();
    return () => opened.close();
  }, []);
  const latest = useRef(onClose);
  latest.current = onClose;
  const close = (): void => void (asksBeforeDiscarding(close, dialog.current!) || latest.current());
  const dismiss = () => isPersistent || close();
  // Register before the first paint, so that Back never leaves a page whose dialog is already visible.
  useLayoutEffect(() => registerOverlay(dismiss), []);
  const onDismiss = (event: Event) => {
    // Ignore bubbled events, because a dismissed file picker also fires `cancel`.
    if (event.target !== dialog.current || (event.type === 'cancel' && !event.cancelable)) return;
    event.preventDefault();
    // A page cannot prevent a repeated Back gesture from closing the element.
    if (!dialog.current!.open) dialog.current!.showModal();
    dismiss();
  };
  // Handle the key, because browsers close several dialogs with one Escape if they were opened without a click.
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key !== 'Escape' || event.defaultPrevented || event.isComposing) return;
    event.preventDefault();
    dismiss();
  };
  return (
    <dialog
      class="dialog"
      ref={dialog}
      aria-label={title}
      onCancel={onDismiss}
      onClose={onDismiss}
      onMouseDown={onDismiss}
      onKeyDown={onKeyDown}
    >
      <div>
        <header role="none">
          <h2>{title}</h2>
          <button class="round-button" type="button" aria-label={t('common.close')} onClick={close}>
            <Icon name="close" />
          </button>
        </header>
        {children}
      </div>
    </dialog>
  );
}
