import type { ComponentChildren } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { registerOverlay } from '../base/overlays.ts';
import { t } from '../base/texts.ts';
import { Icon } from './icon.tsx';
import './dialog.css';

interface DialogProps {
  readonly title: string;
  readonly onClose: () => void;
  readonly children: ComponentChildren;
}

/** Open as long as it is there. The browser keeps the focus inside. Escape closes it, and so does going back. */
export function Dialog({ title, onClose, children }: DialogProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  // Before the effects of what is in it: a field there may take the focus.
  useLayoutEffect(() => {
    const opened = dialog.current!;
    opened.showModal();
    // Not the button that closes it.
    opened.querySelector<HTMLElement>('input:not([readonly], [hidden], [data-secondary]), textarea')?.focus();
    return () => opened.close();
  }, []);
  const latest = useRef(onClose);
  latest.current = onClose;
  useEffect(() => registerOverlay(() => latest.current()), []);
  // Not for what comes from inside: a choice of files that is given up says "cancel" too.
  const onLeave = (event: Event) => {
    if (event.target === dialog.current) onClose();
  };
  return (
    <dialog class="dialog" ref={dialog} aria-label={title} onCancel={onLeave} onMouseDown={onLeave}>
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
