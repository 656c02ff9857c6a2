import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { registerOverlay } from '../base/overlays.ts';
import { t } from '../base/texts.ts';
import { Icon } from './icon.tsx';
import './dialog.css';

interface DialogProps {
  readonly title: string;
  readonly onClose: () => void;
  readonly children: ComponentChildren;
}

/** A modal dialog that is open while it is mounted. Escape and the Back button close it. */
export function Dialog({ title, onClose, children }: DialogProps) {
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
  // Register before the first paint, so that Back never leaves a page whose dialog is already visible.
  useLayoutEffect(() => registerOverlay(() => latest.current()), []);
  // Ignore bubbled events, because a dismissed file picker also fires `cancel`.
  const onDismiss = (event: Event) => {
    if (event.target === dialog.current) onClose();
  };
  return (
    <dialog class="dialog" ref={dialog} aria-label={title} onCancel={onDismiss} onMouseDown={onDismiss}>
      <div>
        <header role="none">
          <h2>{title}</h2>
          <button class="round-button" type="button" aria-label={t('common.close')} onClick={onClose}>
            <Icon name="close" />
          </button>
        </header>
        {children}
      </div>
    </dialog>
  );
}
