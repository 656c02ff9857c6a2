import { signal } from '@preact/signals';
import { rootUrl, toSitePath, siteUrl } from '../../base/urls.ts';
import { closeAllOverlays, closeTopOverlay } from '../../base/overlays.ts';
import { asksBeforeDiscarding } from '../../base/unsaved.ts';
import { copyScroll, saveScroll, persistScroll } from './scroll.ts';
import { normalizeHandle } from '../../../src/text/handles.ts';

// The client-side router. Links to the site's routes change the view without a page load.

/** The state stored with each history entry. */
interface Entry {
  /** Identifies the entry, so that Back can restore its view. */
  readonly key: string;
  /** The number of earlier history entries within the site. */
  readonly depth: number;
}

export interface Route extends Entry {
  /** Such as `/@ada`. */
  readonly path: string;
  readonly query: URLSearchParams;
}

const routeSegments = new Set<string | undefined>();
const isClientRoute = (path: string) => /^\/(?:@[^/]+(?:\/\w+)?|tags\/[^/]+)$/.test(path) || routeSegments.has(path.split('/')[1]);

/** Registers paths, and everything below them, as client-side routes. */
export function registerRoutes(paths: readonly string[]): void {
  for (const path of paths) routeSegments.add(path.split('/')[1]);
}

/** The latest history entry of each path, most recent last. */
const lastVisits = new Map<string, Entry>();

export const route = signal<Route>(readRoute());
route.subscribe(rememberVisit);
history.scrollRestoration = 'manual';

const loginPaths = ['/login', '/join', '/forgot', '/reset', '/confirm', '/undo', '/recover', '/link', '/provider'];
/** The last visited path outside the login and sign-up pages, or the last invitation. */
let returnPath = '/';

/** The fragment may hold the code of an invitation link. */
const currentPath = () => `${route.peek().path}${location.search}${location.hash}`;

export const isInvitationPath = (path: string): boolean => path.startsWith('/join#');

/** Leaves a login page for the page that the user came from. */
export function returnAfterLogin(): void {
  if (loginPaths.includes(route.peek().path)) navigate(pathAfterLogin(), { replace: true });
}

/** The path to return to after logging in through an identity provider. */
export function pathAfterLogin(): string {
  const { path } = route.peek();
  // Someone who has just signed up has no further use for their invitation.
  if (path === '/join' && isInvitationPath(returnPath)) return '/';
  return loginPaths.includes(path) ? returnPath : currentPath();
}

/** With `resume`, the page opens with the scroll position and the tab of its last visit. */
export function navigate(path: string, { replace = false, resume = false } = {}): void {
  if (asksBeforeDiscarding(() => navigate(path, { replace, resume }))) return;
  closeAllOverlays();
  const previous = route.peek();
  saveScroll(previous.key);
  if (!loginPaths.includes(previous.path) || isInvitationPath(currentPath())) returnPath = currentPath();
  const visit = resume ? lastVisits.get(path) : undefined;
  const entry: Entry = { ...visit, key: newKey(), depth: replace ? previous.depth : previous.depth + 1 };
  if (visit) copyScroll(visit.key, entry.key);
  if (replace) history.replaceState(entry, '', siteUrl(path));
  else history.pushState(entry, '', siteUrl(path));
  route.value = readRoute();
}

/** Adds to the state of the current history entry. */
export function updateEntry(state: object): void {
  history.replaceState({ ...history.state, ...state }, '');
  rememberVisit();
}

/** Changes the URL's query, such as `?top=day`, within the current history entry. The scroll position and the focus stay. */
export function replaceQuery(query: string): void {
  history.replaceState(history.state, '', `${location.pathname}${query}`);
  route.value = readRoute();
}

/** Corrects a former handle in the address of a profile, its lists or a post, within the current history entry. */
export function replaceHandle(former: string, current: string): void {
  const [, first = '', ...rest] = route.peek().path.split('/');
  // The user may have left the page in the meantime.
  if (former === current || !first.startsWith('@') || normalizeHandle(first) !== former) return;
  history.replaceState(history.state, '', siteUrl([`/@${current}`, ...rest].join('/')) + location.search + location.hash);
  route.value = readRoute();
}

function rememberVisit(): void {
  const path = `${route.peek().path}${location.search}`;
  lastVisits.delete(path);
  lastVisits.set(path, history.state as Entry);
}

/** Returns the most recently visited of the pages with its query, or else the first of them. */
export function lastVisitedOf(pages: readonly { readonly path: string }[]): string {
  return [...lastVisits.keys()].findLast((visited) => pages.some(({ path }) => path === visited.split('?')[0])) ?? pages[0]!.path;
}

/** Goes to `fallback` if the user arrived from another site. */
export function goBack(fallback = '/'): void {
  if (route.peek().depth > 0) history.back();
  else navigate(fallback);
}

addEventListener('popstate', () => {
  const previous = route.peek();
  const next = readRoute();
  if (next.key === previous.key) return;
  if (closeTopOverlay() || asksBeforeDiscarding(() => history.go(next.depth - previous.depth))) {
    history.go(previous.depth - next.depth);
    return;
  }
  saveScroll(previous.key);
  route.value = next;
});

addEventListener('pagehide', () => persistScroll(route.peek().key));

document.addEventListener('click', (event) => {
  if (event.defaultPrevented || event.button !== 0 || isForNewTab(event) || event.altKey) return;
  const link = event.composedPath().find((node) => node instanceof HTMLAnchorElement);
  if (!link || link.hash || link.target || link.hasAttribute('download')) return;
  const path = toSitePath(new URL(link.href));
  if (path === undefined || !isClientRoute(path.replace(/\?.*/, ''))) return;
  event.preventDefault();
  if (path !== `${route.peek().path}${location.search}`) navigate(path, { resume: 'resume' in link.dataset });
  else scrollTo({ top: 0, behavior: 'smooth' });
});

/** Returns handlers that make a card's background behave like a link to `path`. */
export function cardLinkProps(path: string) {
  // Use the event's path, because a button's handler may already have removed the target, such as a like count that fell to zero.
  const isBackground = (event: MouseEvent) =>
    !event.composedPath().some((node) => node instanceof Element && node.matches('a, button, [role=menu]'));
  const open = (event: MouseEvent) => {
    if (!isBackground(event) || getSelection()?.isCollapsed === false) return;
    if (event.button === 1 || (event.button === 0 && isForNewTab(event))) window.open(siteUrl(path), '_blank', 'noopener');
    else if (event.button === 0) navigate(path);
  };
  return {
    onClick: open,
    onAuxClick: open,
    // Prevents autoscroll on a middle click.
    onMouseDown: (event: MouseEvent) => event.button === 1 && isBackground(event) && event.preventDefault(),
  };
}

export function isForNewTab({ metaKey, ctrlKey, shiftKey }: MouseEvent): boolean {
  return metaKey || ctrlKey || shiftKey;
}

function readRoute(): Route {
  let entry = history.state as Entry | null;
  if (entry?.depth === undefined) history.replaceState((entry = { key: newKey(), depth: 0 }), '');
  const path = location.pathname.startsWith(rootUrl.pathname) ? `/${location.pathname.slice(rootUrl.pathname.length)}` : '/';
  return { ...entry, path: decodePath(path).replace(/(?<=.)\/+$/, ''), query: new URLSearchParams(location.search) };
}

/** A malformed escape is left as it is, so that a truncated URL shows "not found" instead of throwing. */
function decodePath(path: string): string {
  try {
    return decodeURIComponent(path);
  } catch {
    return path;
  }
}

function newKey(): string {
  return Math.random().toString(36).slice(2);
}
