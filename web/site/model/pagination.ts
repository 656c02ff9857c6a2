import { batch, signal } from '@preact/signals';
import type { ReadonlySignal, Signal } from '@preact/signals';
import { ApiError, ask } from '../../base/api.ts';
import { t } from '../../base/texts.ts';
import type { Page } from './types.ts';

const pageSize = 20;

/** `more`: there may be older ones. An error: loading stopped, and `more()` tries again. */
export type PagedState = 'loading' | 'more' | 'end' | ApiError;

/** A list of the API that is loaded page by page. */
export interface Paged<E> {
  readonly pages: Signal<readonly (readonly E[])[]>;
  readonly state: ReadonlySignal<PagedState>;
  /** The state that the first page was read at: pushes go on from there. */
  readonly begin: () => string | undefined;
  more(): Promise<void>;
  /** Loads the first page again. Until it is there, the old ones stay. */
  startAgain(atLeast?: string): Promise<void>;
}

interface PageAnswer<E> {
  readonly page?: Page<E>;
  readonly user?: { readonly page: Page<E> } | null;
}

/** `query` answers with `page`, alone or within `user`. */
export function createPaged<E extends { readonly cursor: string }, T = E>(
  query: string,
  variables: object = {},
  read: (edge: E, page: Page<E>) => T = (edge) => edge as unknown as T,
): Paged<T> {
  const pages = signal<readonly (readonly T[])[]>([]);
  const state = signal<PagedState>('more');
  let end: string | null = null;
  let begin: string | undefined;
  /** Counts the beginnings: an answer to an earlier one is dropped. */
  let beginning = 0;

  async function load(after: string | null, atLeast?: string): Promise<void> {
    const asked = beginning;
    state.value = 'loading';
    try {
      const answer = await ask<PageAnswer<E>>(query, { ...variables, first: pageSize, after, ...(atLeast && { atLeast }) });
      if (asked !== beginning) return;
      const page = answer.page ?? answer.user?.page;
      if (!page) throw new ApiError(t('There is nothing here.'), 'NOT_FOUND');
      const { edges, pageInfo } = page;
      end = pageInfo.endCursor ?? end;
      if (after === null) begin = pageInfo.position;
      batch(() => {
        pages.value = [...(after === null ? [] : pages.peek()), edges.map((edge) => read(edge, page))];
        state.value = pageInfo.hasNextPage ? 'more' : 'end';
      });
    } catch (error) {
      if (asked === beginning) state.value = error instanceof ApiError ? error : new ApiError(String(error), 'INTERNAL');
    }
  }

  return {
    pages,
    state,
    begin: () => begin,
    async more() {
      if (state.peek() !== 'loading' && state.peek() !== 'end') await load(end);
    },
    async startAgain(atLeast) {
      beginning++;
      end = null;
      await load(null, atLeast);
    },
  };
}
