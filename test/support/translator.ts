/** Imitates a browser's page translation, which replaces existing and future text nodes with elements. */
export const translator = `(() => {
  const translate = (root) => {
    const texts = [];
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    for (let text = walker.currentNode; text; text = walker.nextNode()) if (text instanceof Text) texts.push(text);
    for (const text of texts.filter((each) => each.data.trim() && !each.parentElement?.closest('font'))) {
      const font = document.createElement('font');
      font.append(document.createElement('font'));
      font.firstChild.textContent = text.data.replace(text.data.trim(), '«$&»');
      text.replaceWith(font);
    }
  };
  translate(document.getElementById('app'));
  new MutationObserver((changes) => {
    for (const node of changes.flatMap(({ addedNodes }) => [...addedNodes])) if (node.isConnected) translate(node);
  }).observe(document.getElementById('app'), { childList: true, subtree: true });
})()`;
