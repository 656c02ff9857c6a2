import { rootUrl } from '../../base/urls.ts';

const idleTimeoutMs = 3_000;
const positionsMax = 40;

interface ScrollPosition {
  readonly top: number;
  /** The first visible post. It anchors the position, because new posts may have been added above it. */
  readonly post?: string | undefined;
  readonly postTop?: number | undefined;
}

const storageKey = `starling:${rootUrl.pathname}:spots`;
/** Keyed by history entry, most recent last. */
const positions = new Map<string, ScrollPosition>(read());

function read(): [string, ScrollPosition][] {
  try {
    return JSON.parse(sessionStorage[storageKey] ?? '[]') as [string, ScrollPosition][];
  } catch {
    return [];
  }
}

export function saveScroll(key: string): void {
  const posts = scrollY > 0 ? [...document.querySelectorAll<HTMLElement>('main [data-post]')] : [];
  const post = posts.find((each) => each.getBoundingClientRect().top > 0);
  positions.delete(key);
  positions.set(key, { top: scrollY, post: post?.dataset['post'], postTop: post?.getBoundingClientRect().top });
  while (positions.size > positionsMax) positions.delete(positions.keys().next().value!);
}

export function copyScroll(from: string, to: string): void {
  positions.set(to, positions.get(from) ?? { top: 0 });
}

/** Also writes the positions to `sessionStorage`, so that they survive a reload. */
export function persistScroll(key: string): void {
  saveScroll(key);
  try {
    sessionStorage[storageKey] = JSON.stringify([...positions]);
  } catch {
    // Storage is full or disabled.
  }
}

export function isNewRoute(key: string): boolean {
  return !positions.get(key)?.top;
}

/**
 * Restores a history entry's scroll position. It keeps trying while the content loads, until it succeeds or the user interacts. Returns a
 * function that cancels it.
 */
export function restoreScroll(key: string): () => void {
  const { top, post, postTop = 0 } = positions.get(key) ?? { top: 0 };
  scrollTo(0, top);
  if (top === 0) return () => {};
  let timer: ReturnType<typeof setTimeout> | undefined;
  const scroll = () => {
    const found = post === undefined ? null : document.querySelector(`main [data-post="${post}"]`);
    const target = found ? scrollY + found.getBoundingClientRect().top - postTop : top;
    scrollTo(0, target);
    clearTimeout(timer);
    timer = setTimeout(stop, idleTimeoutMs);
    if (Math.abs(scrollY - target) < 1 && (found || post === undefined)) requestAnimationFrame(stop);
  };
  const observer = new ResizeObserver(scroll);
  const inputEvents = ['wheel', 'touchstart', 'keydown', 'pointerdown'];
  function stop() {
    observer.disconnect();
    clearTimeout(timer);
    for (const type of inputEvents) removeEventListener(type, stop);
  }
  for (const type of inputEvents) addEventListener(type, stop, { passive: true });
  observer.observe(document.body);
  return stop;
}
