import { useEffect } from 'preact/hooks';
import type { Post } from '../../model/fragments.generated.ts';

/** Who scrolls subscribes anew no more often. */
const gatherMs = 1_000;

const drawn = new Set<readonly string[]>();
let isDue = false;

/** Keeps a post, and what it quotes, up to date while it is drawn. */
export function useChanges({ id, quote }: Post): void {
  const quotedId = quote?.post?.id;
  useEffect(() => {
    const ids = quotedId ? [id, quotedId] : [id];
    drawn.add(ids);
    watchSoon();
    return () => (drawn.delete(ids), watchSoon());
  }, [id, quotedId]);
}

function watchSoon(): void {
  if (isDue) return;
  isDue = true;
  // At once, while there is a connection: browsers remember an import that failed.
  const loading = import('./changes.ts').catch(() => undefined);
  setTimeout(() => {
    isDue = false;
    void loading.then((changes) => changes?.watchOnly([...new Set([...drawn].flat())]));
  }, gatherMs);
}
