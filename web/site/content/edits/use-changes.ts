import { useEffect } from 'preact/hooks';
import type { Post } from '../../model/fragments.generated.ts';

/** The minimum interval between resubscriptions while the user scrolls. */
const throttleMs = 1_000;

const rendered = new Set<readonly string[]>();
let isScheduled = false;

/** Keeps a post and the post it quotes up to date while it is rendered. */
export function useChanges({ id, quote }: Post): void {
  const quotedId = quote?.post?.id;
  useEffect(() => {
    const ids = quotedId ? [id, quotedId] : [id];
    rendered.add(ids);
    scheduleWatch();
    return () => (rendered.delete(ids), scheduleWatch());
  }, [id, quotedId]);
}

function scheduleWatch(): void {
  if (isScheduled) return;
  isScheduled = true;
  // Import now, while there is a connection, because browsers cache a failed import.
  const loading = import('./changes.ts').catch(() => undefined);
  setTimeout(() => {
    isScheduled = false;
    void loading.then((changes) => changes?.setWatchedPosts([...new Set([...rendered].flat())]));
  }, throttleMs);
}
