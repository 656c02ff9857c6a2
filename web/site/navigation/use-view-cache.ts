import { useMemo } from 'preact/hooks';
import { cachedView } from './view-cache.ts';
import { route } from './router.ts';

/** Caches the result of `create` for the current history entry, so that Back restores it. */
export function useViewCache<T>(name: string, create: () => T): T {
  return useMemo(() => cachedView(`${name} ${route.peek().key}`, create), [name]);
}
