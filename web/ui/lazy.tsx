import { signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { t } from '../base/texts.ts';
import { Spinner } from './spinner.tsx';
import { reloadIfReachable } from './reload.ts';

type View<Props> = (props: Props) => ComponentChildren;

type LazyView<Props> = View<Props> & {
  /** Loads the code, so that the component then renders at once. It never rejects. */
  preload(): Promise<void>;
};

/**
 * A component whose code loads when it is first rendered: `lazy(async () => (await import('./x.tsx')).X)`.
 * `hideSpinner` omits the loading spinner, for example for a dialog.
 */
export function lazy<Props extends object = object>(load: () => Promise<View<Props>>, { hideSpinner = false } = {}): LazyView<Props> {
  const loaded = signal<View<Props> | 'failed' | undefined>(undefined);
  async function preload(): Promise<void> {
    if (typeof loaded.peek() === 'function') return;
    loaded.value = await load().catch(() => 'failed' as const);
    if (!hideSpinner) queueMicrotask(focusLateField);
  }
  function Lazy(props: Props) {
    useLayoutEffect(() => void preload(), []);
    const Loaded = loaded.value;
    if (Loaded === undefined) return hideSpinner ? null : <Spinner />;
    return Loaded === 'failed' ? <NotLoaded /> : <Loaded {...props} />;
  }
  return Object.assign(Lazy, { preload });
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
