import { batch, signal, type ReadonlySignal, type Signal } from '@preact/signals';
import { ApiError, execute } from '../../base/api.ts';
import { t } from '../../base/texts.ts';
import type { Operation } from '../../base/operation.ts';
import type { PageInfo } from './fragments.generated.ts';

const pageSize = 20;

/** `more` means that there may be another page. After an error, `more()` tries again. */
export type PagedState = 'loading' | 'more' | 'end' | ApiError;

/** A paginated list from the API. */
export interface Paged<E> {
  readonly pages: Signal<readonly (readonly E[])[]>;
  readonly state: ReadonlySignal<PagedState>;
  /** The log position of the first page, from which a subscription can resume. */
  readonly startPosition: () => string | undefined;
  /** `pastEnd` asks again although the list has ended. */
  more(pastEnd?: boolean): Promise<void>;
  /** Reloads the first page. The old pages remain visible until it arrives. */
  reload(atLeast?: string): Promise<void>;
}

interface Connection {
  readonly edges: readonly unknown[];
  readonly pageInfo: PageInfo;
}

export interface PageVariables {
  readonly first?: number | null;
  readonly after?: string | null;
}

/** A query that returns a connection under the alias `page`, either at the top level or inside a field with the alias `parent`. */
export type PageQuery<Page, Variables> = Operation<{ readonly page?: Page; readonly parent?: { readonly page: Page } | null }, Variables>;

/** `toItem` converts each edge to a list item. */
export function createPaged<Page extends Connection, Variables extends PageVariables, T>(
  query: PageQuery<Page, Variables>,
  variables: NoInfer<Variables>,
  toItem: (edge: Page['edges'][number]) => T,
): Paged<T> {
  return createPagedBy(query, variables, ({ edges }) => edges.map((edge) => toItem(edge)));
}

/** Like `createPaged`, for items that depend on the whole page. */
export function createPagedBy<Page extends Connection, Variables extends PageVariables, T>(
  query: PageQuery<Page, Variables>,
  variables: NoInfer<Variables>,
  toItems: (page: Page) => readonly T[],
): Paged<T> {
  const pages = signal<readonly (readonly T[])[]>([]);
  const state = signal<PagedState>('more');
  let cursor: string | null = null;
  let firstPosition: string | undefined;
  /** Incremented on every restart, so that responses to earlier requests are ignored. */
  let generation = 0;

  async function load(after: string | null, atLeast?: string): Promise<void> {
    const requestGeneration = generation;
    state.value = 'loading';
    try {
      const response = await execute(query, { ...variables, first: pageSize, after, ...(atLeast && { atLeast }) });
      if (requestGeneration !== generation) return;
      const page = response.page ?? response.parent?.page;
      if (!page) throw new ApiError(t('common.notFound'), 'NOT_FOUND');
      const { pageInfo } = page;
      cursor = pageInfo.endCursor ?? cursor;
      if (after === null) firstPosition = pageInfo.position;
      batch(() => {
        pages.value = [...(after === null ? [] : pages.peek()), toItems(page)];
        state.value = pageInfo.hasNextPage ? 'more' : 'end';
      });
    } catch (error) {
      if (requestGeneration === generation) state.value = error instanceof ApiError ? error : new ApiError(String(error), 'INTERNAL');
    }
  }

  return {
    pages,
    state,
    startPosition: () => firstPosition,
    async more(pastEnd = false) {
      if (state.peek() !== 'loading' && (pastEnd || state.peek() !== 'end')) await load(cursor);
    },
    async reload(atLeast) {
      generation++;
      cursor = null;
      await load(null, atLeast);
    },
  };
}
