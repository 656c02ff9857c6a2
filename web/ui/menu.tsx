import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { Icon, type IconName } from './icon.tsx';
import { placeMenu } from './place-menu.ts';
import './menu.css';

export interface MenuItem {
  readonly icon?: IconName;
  readonly text: string;
  /** Follows the text in small print. */
  readonly detail?: string;
  readonly run: () => void;
  readonly isDanger?: boolean;
  /** The item stays focusable, so that its text can say why. */
  readonly isDisabled?: boolean;
  /** Makes the item a checkbox. The menu stays open when it is toggled, and shows the result. */
  readonly isChecked?: boolean;
  /** Makes the item a radio button. */
  readonly isSelected?: boolean;
}

interface MenuProps {
  readonly label: string;
  readonly items: () => readonly MenuItem[];
  /** The class and content of the button. By default, it is round and shows three dots. */
  readonly buttonClass?: string;
  readonly children?: ComponentChildren;
}

/** A menu button. The arrow keys move between items, and Escape closes the menu. */
export function Menu({ label, items, buttonClass = 'round-button', children }: MenuProps) {
  const [isOpen, setOpen] = useState(false);
  const container = useRef<HTMLDivElement>(null);
  const buttons = () => [...container.current!.querySelectorAll<HTMLElement>('[role^=menuitem]')];
  const close = () => {
    setOpen(false);
    container.current?.querySelector('button')?.focus();
  };

  // A deferred effect could move the focus back to the first item after a quick key press has moved it on.
  useLayoutEffect(() => {
    if (!isOpen) return;
    placeMenu(container.current!.querySelector('[role=menu]')!, container.current!);
    (buttons().find((each) => each.matches('[role=menuitemradio][aria-checked=true]')) ?? buttons()[0])?.focus({ preventScroll: true });
    const closeIfOutside = (event: Event) => {
      if (!container.current?.contains(event.target as Element)) setOpen(false);
    };
    document.addEventListener('pointerdown', closeIfOutside);
    return () => document.removeEventListener('pointerdown', closeIfOutside);
  }, [isOpen]);

  const onKeyDown = (event: KeyboardEvent) => {
    if (!isOpen) return;
    const all = buttons();
    const at = all.indexOf(document.activeElement as HTMLElement);
    const right = document.dir === 'rtl' ? -1 : 1;
    const next = { ArrowDown: at + 1, ArrowUp: at - 1, ArrowRight: at + right, ArrowLeft: at - right, Home: 0, End: -1 }[event.key];
    if (event.key === 'Escape') close();
    else if (event.key === 'Tab') setOpen(false);
    if (next !== undefined) all.at(next % all.length)?.focus();
    if (next !== undefined || event.key === 'Escape') event.preventDefault();
    event.stopPropagation();
  };

  return (
    <div class="menu" ref={container} onKeyDown={onKeyDown}>
      <button
        class={buttonClass}
        type="button"
        aria-label={label}
        aria-haspopup="menu"
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        {children ?? <Icon name="more" />}
      </button>
      {isOpen && (
        <div role="menu" aria-label={label}>
          {items().map(({ icon, text, detail, run, isDanger, isDisabled, isChecked, isSelected }) => (
            <button
              key={text}
              type="button"
              role={isChecked === undefined ? (isSelected === undefined ? 'menuitem' : 'menuitemradio') : 'menuitemcheckbox'}
              aria-checked={isChecked ?? isSelected}
              tabIndex={-1}
              class={isDanger ? 'danger' : ''}
              aria-disabled={isDisabled}
              onClick={() => {
                if (isDisabled) return;
                if (isChecked === undefined) close();
                run();
              }}
            >
              {icon && <Icon name={icon} />}
              {text}
              {detail !== undefined && <small>{detail}</small>}
              {isChecked !== undefined && <Icon name="check" />}
            </button>
          ))}
        </div>
      )}
    </div>
  );
}
