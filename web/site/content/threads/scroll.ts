import { useLayoutEffect } from 'preact/hooks';
import { route } from '../../navigation/router.ts';
import { isNewRoute } from '../../navigation/scroll.ts';
import { useViewCache } from '../../navigation/use-view-cache.ts';
import { readIds } from './reading.ts';
import type { Line, Thread } from './thread.ts';

/** The number of replies in each section of the virtualized list. */
export const sectionLength = 50;

/** How far the page looks for the first new reply. Beyond that, the reader continues with "Show more replies". */
const searchedRepliesMax = 1_000;

/** Scrolls to one of the replies, and focuses it. */
export function scrollToReply(below: readonly Line[], at: number): void {
  const scroll = (frames: number) => {
    const found = document.querySelector(`[data-line="${below[at]?.id}"]`);
    // The list is virtualized, so a reply may need its section to come near before it renders.
    (found ?? document.querySelector('.replies')?.children[Math.floor(at / sectionLength)])?.scrollIntoView();
    found?.querySelector('article')?.focus({ preventScroll: true });
    if (!found && frames > 0) requestAnimationFrame(() => scroll(frames - 1));
  };
  scroll(10);
}

/** Opens a thread at its first new reply. It stays at the top if the first post is new too, and Back returns to the reader's place. */
export function useFirstNewReply(thread: Thread): void {
  const visit = useViewCache('first new reply', () => ({ isSettled: !isNewRoute(route.peek().key) }));
  const lines = thread.lines.value;
  const state = thread.state.value;
  useLayoutEffect(() => {
    if (visit.isSettled || !lines || state === 'loading') return;
    const activity = thread.activity.state.peek()?.threadActivity;
    const newIds = thread.activity.newIds.peek();
    const isFirstPostRead = activity?.threadId === lines.focal.id && (!activity.isUnread || readIds.peek().has(activity.threadId));
    const isWanted = isFirstPostRead && newIds.size > 0 && scrollY === 0 && thread.order.peek() === 'OLDEST';
    const at = isWanted ? lines.below.findIndex(({ id }) => newIds.has(id)) : -1;
    if (isWanted && at < 0 && state === 'more' && lines.below.length < searchedRepliesMax) return thread.more();
    visit.isSettled = true;
    if (at >= 0) scrollToReply(lines.below, at);
  }, [lines, state]);
}
