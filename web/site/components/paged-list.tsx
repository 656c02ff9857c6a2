import type { ReadonlySignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { ApiError } from '../../base/api.ts';
import { t } from '../../base/texts.ts';
import { Spinner } from '../../ui/spinner.tsx';
import type { PagedState } from '../model/pagination.ts';
import { Windowed } from './windowed.tsx';
import './paged-list.css';

interface PagedListProps<T> {
  readonly label: string;
  readonly list: {
    readonly pages: ReadonlySignal<readonly (readonly T[])[]>;
    readonly state: ReadonlySignal<PagedState>;
    more(): Promise<void>;
  };
  readonly keyOf: (item: T) => string;
  readonly renderItem: (item: T) => ComponentChildren;
  readonly empty: ComponentChildren;
  /** Replaces the message and the retry button after an error. */
  readonly error?: ComponentChildren;
}

/** An infinitely scrolling list. */
export function PagedList<T>({ label, list, keyOf, renderItem, empty, error }: PagedListProps<T>) {
  const end = useRef<HTMLDivElement>(null);
  const pages = list.pages.value.filter((page) => page.length > 0);
  const state = list.state.value;

  useEffect(() => {
    if (state !== 'more') return;
    // The observer can report several changes at once. The last one is current.
    const observer = new IntersectionObserver((changes) => changes.at(-1)!.isIntersecting && void list.more(), { rootMargin: '800px 0px' });
    observer.observe(end.current!);
    return () => observer.disconnect();
  }, [list, state, list.pages.value.length]);

  return (
    <>
      <div role={pages.length > 0 ? 'feed' : undefined} aria-label={pages.length > 0 ? label : undefined} aria-busy={state === 'loading'}>
        {pages.map((page) => (
          <Windowed key={keyOf(page.at(-1)!)} name={keyOf(page.at(-1)!)}>
            {() => page.map(renderItem)}
          </Windowed>
        ))}
      </div>
      <div class="list-end" ref={end}>
        {(state === 'loading' || state === 'more') && <Spinner />}
        {state === 'end' && pages.length === 0 && empty}
        {state === 'end' && pages.length > 0 && <p class="list-bottom">{t('common.endOfList')}</p>}
        {error}
        {state instanceof ApiError && !error && (
          <>
            <p>{state.message}</p>
            {state.code !== 'NOT_FOUND' && (
              <button class="button" type="button" onClick={() => void list.more()}>
                {t('common.retry')}
              </button>
            )}
          </>
        )}
      </div>
    </>
  );
}
