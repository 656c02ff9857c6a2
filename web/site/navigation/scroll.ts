import { rootUrl } from '../../base/urls.ts';

const quietMsMax = 3_000;
const keptMax = 40;

/** Where a place was scrolled to. */
interface Spot {
  readonly top: number;
  /** The first post in view, and how far from the top of the window: there may be new ones above it by now. */
  readonly post?: string | undefined;
  readonly postTop?: number | undefined;
}

const storageKey = `starling:${rootUrl.pathname}:spots`;
/** By the keys of places, the latest last. */
const spots = new Map<string, Spot>(read());

function read(): [string, Spot][] {
  try {
    return JSON.parse(sessionStorage[storageKey] ?? '[]') as [string, Spot][];
  } catch {
    return [];
  }
}

/** Remembers how the place is left. */
export function leave(key: string): void {
  const posts = scrollY > 0 ? [...document.querySelectorAll<HTMLElement>('main [data-post]')] : [];
  const post = posts.find((each) => each.getBoundingClientRect().top > 0);
  spots.delete(key);
  spots.set(key, { top: scrollY, post: post?.dataset['post'], postTop: post?.getBoundingClientRect().top });
  if (spots.size > keptMax) spots.delete(spots.keys().next().value!);
}

/** A reload finds it too. */
export function leavePage(key: string): void {
  leave(key);
  try {
    sessionStorage[storageKey] = JSON.stringify([...spots]);
  } catch {
    // No room, or not allowed.
  }
}

export function isNewRoute(key: string): boolean {
  return !spots.get(key)?.top;
}

/**
 * Scrolls to where a place was left. What it shows may still have to be loaded, so this goes on until it is there, or until the reader moves.
 * The function that it returns ends that.
 */
export function returnTo(key: string): () => void {
  const { top, post, postTop = 0 } = spots.get(key) ?? { top: 0 };
  scrollTo(0, top);
  if (top === 0) return () => {};
  let timer: ReturnType<typeof setTimeout> | undefined;
  const scroll = () => {
    const found = post === undefined ? null : document.querySelector(`main [data-post="${post}"]`);
    const there = found ? scrollY + found.getBoundingClientRect().top - postTop : top;
    scrollTo(0, there);
    clearTimeout(timer);
    timer = setTimeout(stop, quietMsMax);
    if (Math.abs(scrollY - there) < 1 && (found || post === undefined)) requestAnimationFrame(stop);
  };
  const observer = new ResizeObserver(scroll);
  const moves = ['wheel', 'touchstart', 'keydown', 'pointerdown'];
  function stop() {
    observer.disconnect();
    clearTimeout(timer);
    for (const move of moves) removeEventListener(move, stop);
  }
  for (const move of moves) addEventListener(move, stop, { passive: true });
  observer.observe(document.body);
  return stop;
}
