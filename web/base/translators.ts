import { options } from 'preact';

// Browser translation and some extensions replace text nodes with elements, so Preact would keep updating detached nodes. This module
// restores Preact's nodes before each render. If their text is unchanged, it then puts the translation back. Otherwise the browser
// translates the new text.

/** Preact's original children of each element that a translator changed. */
const changed = new Map<Node, readonly ChildNode[]>();
/** Nodes that Preact did not create. */
const foreign = new WeakSet<Node>();

/** Starts watching `root` for changes made by translators. */
export function allowTranslators(root: Element): void {
  const observer = new MutationObserver(recordMutations);
  observer.observe(root, { childList: true, subtree: true });
  options.debounceRendering = (render) =>
    queueMicrotask(() => {
      recordMutations(observer.takeRecords());
      const translations = [...changed].map(restoreOriginal);
      try {
        render();
      } finally {
        for (const putBack of translations) putBack();
        // Discard the mutations made by Preact and by this function.
        observer.takeRecords();
      }
    });
}

function recordMutations(records: readonly MutationRecord[]): void {
  for (const { addedNodes } of records) for (const node of addedNodes) foreign.add(node);
  const removals = records.filter(({ target, removedNodes }) => !isForeign(target) && [...removedNodes].some((node) => !foreign.has(node)));
  for (const target of new Set(removals.map((record) => record.target))) {
    if (!changed.has(target))
      changed.set(
        target,
        childrenBefore(target, records).filter((node) => !foreign.has(node)),
      );
  }
}

function isForeign(node: Node | null): boolean {
  return node !== null && (foreign.has(node) || isForeign(node.parentNode));
}

function childrenBefore(target: Node, records: readonly MutationRecord[]): ChildNode[] {
  let children = [...target.childNodes];
  for (const record of records.filter((each) => each.target === target).toReversed()) {
    const added = new Set<Node>(record.addedNodes);
    children = children.filter((node) => !added.has(node));
    const at = record.nextSibling ? children.indexOf(record.nextSibling as ChildNode) : children.length;
    children.splice(at, 0, ...([...record.removedNodes] as ChildNode[]));
  }
  return children;
}

/** Restores an element's original children. The returned function puts the translation back if the render changed nothing. */
function restoreOriginal([parent, original]: readonly [Node, readonly ChildNode[]]): () => void {
  const shown = [...parent.childNodes];
  const texts = original.map(({ nodeValue }) => nodeValue);
  // If the translator moved an element into its own markup, that position cannot be restored.
  const isPlain = original.every((node) => node instanceof Text || shown.includes(node));
  setChildren(parent, original);
  return () => {
    const now = [...parent.childNodes];
    const isSame =
      now.length === original.length && original.every((node, index) => node === now[index] && node.nodeValue === texts[index]);
    if (isPlain && isSame && parent.isConnected) setChildren(parent, shown);
    else changed.delete(parent);
  };
}

/** Avoids moving nodes that are already in place, because they would lose focus. */
function setChildren(parent: Node, children: readonly ChildNode[]): void {
  for (const node of [...parent.childNodes]) if (!children.includes(node)) node.remove();
  for (const [index, node] of children.entries()) {
    if (parent.childNodes[index] !== node) parent.insertBefore(node, parent.childNodes[index] ?? null);
  }
}
