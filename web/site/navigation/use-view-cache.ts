import { useMemo } from 'preact/hooks';
import { cachedView } from './view-cache.ts';
import { route } from './router.ts';

/** What `create` made when this entry of the history was first shown: going back finds it again. */
export function useViewCache<T>(name: string, create: () => T): T {
  return useMemo(() => cachedView(`${name} ${route.peek().key}`, create), [name]);
}
