import { useMemo } from 'preact/hooks';
import { keep } from './view-cache.ts';
import { place } from './router.ts';

/** What `create` made when this entry of the history was first shown: going back finds it again. */
export function useKept<T>(name: string, create: () => T): T {
  return useMemo(() => keep(`${name} ${place.peek().key}`, create), [name]);
}
