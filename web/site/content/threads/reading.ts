import { signal } from '@preact/signals';
import { useLayoutEffect } from 'preact/hooks';
import { token, type ApiError } from '../../../base/api.ts';
import { connection } from '../../../base/live.ts';
import { mutateOnce } from '../../model/mutate.ts';
import { cachedPost } from '../../model/posts.ts';
import { isViewer } from '../../model/viewer.ts';
import { markPostsReadMutation } from './reading.generated.ts';

const batchDelayMs = 300;
const retryDelayMs = 10_000;
/** The server's limit for one call. */
const batchSizeMax = 100;

/** A post is not reached while only its edge shows below the header, or above a phone's navigation bar. */
const readingArea = '-96px 0px -140px';

/** The posts that were read in this tab. The server may not know about the latest ones yet. */
export const readIds = signal<ReadonlySet<string>>(new Set());

const unsent = new Set<string>();
let timer: ReturnType<typeof setTimeout> | undefined;

/** Marks the page's posts as read when they come on screen in a visible tab. `openedId` needs only a visible tab. */
export function useReading(isEnabled: boolean, openedId?: string): void {
  useLayoutEffect(() => {
    if (!isEnabled) return undefined;
    const main = document.getElementById('main')!;
    const observed = new WeakSet<Element>();
    const onScreen = new Set<HTMLElement>();
    const mark = () => document.hidden || markRead([openedId ?? [], ...[...onScreen].map(({ dataset }) => dataset['post']!)].flat());
    const intersections = new IntersectionObserver(
      (changes) => {
        for (const { target, isIntersecting } of changes) onScreen[isIntersecting ? 'add' : 'delete'](target as HTMLElement);
        mark();
      },
      { rootMargin: readingArea },
    );
    const observePosts = () => {
      for (const post of main.querySelectorAll('[data-post]')) {
        if (!observed.has(post)) intersections.observe(post);
        observed.add(post);
      }
    };
    const mutations = new MutationObserver(observePosts);
    mutations.observe(main, { childList: true, subtree: true });
    observePosts();
    document.addEventListener('visibilitychange', mark);
    return () => {
      mutations.disconnect();
      intersections.disconnect();
      document.removeEventListener('visibilitychange', mark);
    };
  }, [isEnabled, openedId]);
}

function markRead(ids: readonly string[]): void {
  const added = ids.filter((id) => !readIds.peek().has(id) && !isViewer(cachedPost(id).peek()?.author.handle ?? ''));
  if (added.length === 0) return;
  readIds.value = new Set([...readIds.peek(), ...added]);
  for (const id of added) unsent.add(id);
  timer ??= setTimeout(send, batchDelayMs);
}

function send(): void {
  clearTimeout(timer);
  timer = undefined;
  const requestToken = token.peek();
  const all = [...unsent];
  unsent.clear();
  while (all.length > 0) {
    const ids = all.splice(0, batchSizeMax);
    mutateOnce(markPostsReadMutation, { ids }).catch(({ isTransient, retryAfterMs }: ApiError) => {
      if (requestToken !== token.peek() || !(isTransient || retryAfterMs)) return;
      for (const id of ids) unsent.add(id);
      timer ??= setTimeout(send, retryAfterMs ?? retryDelayMs);
    });
  }
}

// One user's reading must not count for another.
token.subscribe(() => {
  unsent.clear();
  readIds.value = new Set();
});
connection.subscribe((state) => state === 'live' && send());
addEventListener('online', send);
// A phone stops the timers of a page that is hidden.
document.addEventListener('visibilitychange', send);
