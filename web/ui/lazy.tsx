import { signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { t } from '../base/texts.ts';
import { Spinner } from './spinner.tsx';
import { reloadIfReachable } from './reload.ts';

type View<Props> = (props: Props) => ComponentChildren;

/**
 * A component whose code loads when it is first rendered: `lazy(async () => (await import('./x.tsx')).X)`.
 * `hideSpinner` omits the loading spinner, for example for a dialog.
 */
export function lazy<Props extends object = object>(load: () => Promise<View<Props>>, { hideSpinner = false } = {}): View<Props> {
  const loaded = signal<View<Props> | 'failed' | undefined>(undefined);
  return function Lazy(props) {
    useLayoutEffect(() => {
      if (typeof loaded.peek() === 'function') return;
      void load().then(
        (view) => {
          loaded.value = view;
          if (!hideSpinner) queueMicrotask(focusLateField);
        },
        () => (loaded.value = 'failed'),
      );
    }, []);
    const Loaded = loaded.value;
    if (Loaded === undefined) return hideSpinner ? null : <Spinner />;
    return Loaded === 'failed' ? <NotLoaded /> : <Loaded {...props} />;
  };
}

function focusLateField(): void {
  if (document.activeElement?.matches('body, main'))
    document.querySelector<HTMLElement>('main [autofocus]')?.focus({ preventScroll: true });
}

/** An import fails when offline or after a server upgrade. Browsers cache the failure, so retrying needs a reload. */
function NotLoaded() {
  return (
    <div class="list-end" role="alert">
      <p>{t('common.loadFailed')}</p>
      <button class="button" type="button" onClick={() => void reloadIfReachable()}>
        {t('common.retry')}
      </button>
    </div>
  );
}
