import { useEffect } from 'preact/hooks';
import type { Post } from '../../model/fragments.generated.ts';

/** The minimum interval between resubscriptions while the user scrolls. */
const throttleMs = 1_000;

const rendered = new Set<readonly string[]>();
let isScheduled = false;

/** Keeps a post and the post it quotes up to date while it is rendered. */
export function useChanges({ id, quote }: Post): void {
  useWatchedPosts(quote?.post ? [id, quote.post.id] : [id]);
}

export function useWatchedPosts(ids: readonly string[]): void {
  useEffect(() => {
    if (ids.length === 0) return undefined;
    rendered.add(ids);
    scheduleWatch();
    return () => (rendered.delete(ids), scheduleWatch());
  }, [ids.join()]);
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
