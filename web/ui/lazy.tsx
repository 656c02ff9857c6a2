import { signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { t } from '../base/texts.ts';
import { Spinner } from './spinner.tsx';
import { reloadIfReachable } from './reload.ts';

type View<Props> = (props: Props) => ComponentChildren;

/**
 * A component whose code is loaded when it is first shown: `lazy(async () => (await import('./x.tsx')).X)`.
 * `isQuiet` shows nothing meanwhile, as suits a dialog.
 */
export function lazy<Props extends object = object>(load: () => Promise<View<Props>>, { isQuiet = false } = {}): View<Props> {
  const loaded = signal<View<Props> | 'failed' | undefined>(undefined);
  return function Lazy(props) {
    useLayoutEffect(() => {
      if (typeof loaded.peek() === 'function') return;
      void load().then(
        (view) => {
          loaded.value = view;
          if (!isQuiet) queueMicrotask(focusLateField);
        },
        () => (loaded.value = 'failed'),
      );
    }, []);
    const Loaded = loaded.value;
    if (Loaded === undefined) return isQuiet ? null : <Spinner />;
    return Loaded === 'failed' ? <NotLoaded /> : <Loaded {...props} />;
  };
}

function focusLateField(): void {
  if (document.activeElement?.matches('body, main'))
    document.querySelector<HTMLElement>('main [autofocus]')?.focus({ preventScroll: true });
}

/** No connection, or the gateway has newer scripts. Browsers remember an import that failed, so only a new page helps. */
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
