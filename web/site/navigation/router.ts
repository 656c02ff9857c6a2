import { signal } from '@preact/signals';
import { rootUrl, pathOf, to } from '../../base/urls.ts';
import { closeTopOverlay } from '../../base/overlays.ts';
import { leave, leavePage } from './scroll.ts';

// Places of the site have addresses. A click on a link to one of them changes the view, and all others load a page.

/** What the browser keeps with each entry of its history. */
interface Entry {
  /** Stands for this entry: going back finds what was there. */
  readonly key: string;
  /** How many places of the site come before it. */
  readonly depth: number;
}

export interface Route extends Entry {
  /** Such as `/@ada`. */
  readonly path: string;
  readonly query: URLSearchParams;
}

const names = new Set<string | undefined>();
const isMine = (path: string) => /^\/(?:@\w+(?:\/\w+)?|tags\/[^/]+)$/.test(path) || names.has(path.split('/')[1]);

/** These paths are the site's, with all below them. */
export function claim(paths: readonly string[]): void {
  for (const path of paths) names.add(path.split('/')[1]);
}

export const route = signal<Route>(read());
history.scrollRestoration = 'manual';

const signInPaths = ['/login', '/join', '/forgot', '/reset', '/confirm', '/undo', '/recover', '/link', '/provider'];
/** The last place that was no door. */
let visited = '/';

/** From a door to where one wanted to be. */
export function returnAfterSignIn(): void {
  if (signInPaths.includes(route.peek().path)) go(visited, { replace: true });
}

/** Where to go on after a log-in that leaves the site. */
export function wantedPath(): string {
  return signInPaths.includes(route.peek().path) ? visited : `${route.peek().path}${location.search}`;
}

export function go(path: string, { replace = false } = {}): void {
  while (closeTopOverlay());
  const left = route.peek();
  leave(left.key);
  if (!signInPaths.includes(left.path)) visited = `${left.path}${location.search}`;
  const entry: Entry = { key: newKey(), depth: replace ? left.depth : left.depth + 1 };
  if (replace) history.replaceState(entry, '', to(path));
  else history.pushState(entry, '', to(path));
  route.value = read();
}

/** Whoever opened this page directly came from elsewhere, and gets to know the site. */
export function goBack(): void {
  if (route.peek().depth > 0) history.back();
  else go('/');
}

addEventListener('popstate', () => {
  const left = route.peek();
  const next = read();
  if (next.key === left.key) return;
  if (closeTopOverlay()) {
    history.go(left.depth - next.depth);
    return;
  }
  leave(left.key);
  route.value = next;
});

addEventListener('pagehide', () => leavePage(route.peek().key));

document.addEventListener('click', (event) => {
  if (event.defaultPrevented || event.button !== 0 || isForNewTab(event) || event.altKey) return;
  const link = event.composedPath().find((node) => node instanceof HTMLAnchorElement);
  if (!link || link.hash || link.target || link.hasAttribute('download')) return;
  const path = pathOf(new URL(link.href));
  if (path === undefined || !isMine(path.replace(/\?.*/, ''))) return;
  event.preventDefault();
  if (path !== `${route.peek().path}${location.search}`) go(path);
  else scrollTo({ top: 0, behavior: 'smooth' });
});

/** For a card: a click on its empty parts does what one on a link to `path` would. */
export function leadsTo(path: string) {
  // The path, since a button may have changed what was clicked on: the count of likes goes with the last one.
  const isEmptyAt = (event: MouseEvent) =>
    !event.composedPath().some((node) => node instanceof Element && node.matches('a, button, [role=menu]'));
  const open = (event: MouseEvent) => {
    if (!isEmptyAt(event) || getSelection()?.isCollapsed === false) return;
    if (event.button === 1 || (event.button === 0 && isForNewTab(event))) window.open(to(path), '_blank', 'noopener');
    else if (event.button === 0) go(path);
  };
  return {
    onClick: open,
    onAuxClick: open,
    // Where a middle click would scroll.
    onMouseDown: (event: MouseEvent) => event.button === 1 && isEmptyAt(event) && event.preventDefault(),
  };
}

export function isForNewTab({ metaKey, ctrlKey, shiftKey }: MouseEvent): boolean {
  return metaKey || ctrlKey || shiftKey;
}

function read(): Route {
  let entry = history.state as Entry | null;
  if (entry?.depth === undefined) history.replaceState((entry = { key: newKey(), depth: 0 }), '');
  const path = location.pathname.startsWith(rootUrl.pathname) ? `/${location.pathname.slice(rootUrl.pathname.length)}` : '/';
  return { ...entry, path: decoded(path).replace(/(?<=.)\/+$/, ''), query: new URLSearchParams(location.search) };
}

/** An address that was cut off in the middle of a letter leads nowhere, and that can be said. */
function decoded(path: string): string {
  try {
    return decodeURIComponent(path);
  } catch {
    return path;
  }
}

function newKey(): string {
  return Math.random().toString(36).slice(2);
}
