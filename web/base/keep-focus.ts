/**
 * When the focused element is removed, as a button often is after it was pressed, browsers drop the focus to the body, and keyboard and
 * screen reader users lose their place. This moves the focus to whatever took the element's place. Code that knows a better target can
 * still focus that.
 */
export function keepFocus(): void {
  /** The candidates for the focus, best first. A dialog has its own, because its opener may be removed while it is open. */
  const places: Record<'page' | 'dialog', (Element | null | undefined)[]> = { page: [], dialog: [] };
  addEventListener('focusin', ({ target }) => {
    if (target instanceof Element) places[target.closest('dialog') ? 'dialog' : 'page'] = [target];
  });
  new MutationObserver((changes) => {
    let isLost = false;
    for (const layer of ['page', 'dialog'] as const) {
      if (places[layer][0]?.isConnected !== false) continue;
      isLost = true;
      places[layer] = successorsOf(places[layer][0], changes);
    }
    if (!isLost || document.activeElement !== document.body) return;
    // Elements behind a modal dialog refuse the focus.
    [...places.dialog, ...places.page, document.querySelector('main')].some(focus);
  }).observe(document.body, { childList: true, subtree: true });
}

function successorsOf(removed: Node, changes: readonly MutationRecord[]): Element[] {
  const change = changes.find(({ removedNodes }) => [...removedNodes].some((node) => node.contains(removed)));
  if (!change) return [];
  const parent = change.target as Element;
  if (!parent.isConnected) return successorsOf(parent, changes);
  if (!parent.closest('main, aside, dialog') || (removed as Element).closest('dialog')?.isConnected === false) return [];
  const siblings = [...parent.childNodes];
  const at = siblings.indexOf(change.previousSibling as ChildNode) + 1;
  return [...siblings.slice(at), ...siblings.slice(0, at).toReversed(), parent].filter(
    (node): node is Element => node instanceof HTMLElement && node.offsetHeight > 0,
  );
}

function focus(element: Element | null | undefined): boolean {
  if (!(element instanceof HTMLElement)) return false;
  if (element.tabIndex < 0) element.tabIndex = -1;
  element.focus({ preventScroll: true });
  return document.activeElement === element;
}
