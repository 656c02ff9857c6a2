// Runs in the page, before its own scripts.
{
  let inFlight = 0;
  const { fetch } = window;
  window.fetch = async (...request) => {
    inFlight += 1;
    try {
      const response = await fetch(...request);
      await response.clone().text();
      return response;
    } finally {
      inFlight -= 1;
    }
  };

  const all = (selector) => [...document.querySelectorAll(selector)].filter((each) => each.checkVisibility({ visibilityProperty: true }));
  const nameOf = (element) => [element.localName, ...element.classList, element.getAttribute('type') ?? []].flat().join('.');
  const kindOf = (element) => `${nameOf(element.parentElement)} > ${nameOf(element)}`;
  const controls = 'a[href], button, input, select, textarea, summary, [tabindex="0"]';
  const isBusy = () =>
    inFlight > 0 || !document.querySelector('main') || all('.spinner').some((spinner) => spinner.getBoundingClientRect().top < innerHeight);
  /** A radio group is a single tab stop. */
  function isOtherChoice(control) {
    if (control.type !== 'radio') return false;
    const group = [...(control.form ?? document).querySelectorAll(`[name="${control.name}"]`)];
    return control !== (group.find(({ checked }) => checked) ?? group[0]);
  }
  const stops = () => all(controls).filter((each) => each.tabIndex >= 0 && !each.disabled && !isOtherChoice(each));

  const isRing = ({ outlineStyle, boxShadow }) => outlineStyle !== 'none' || boxShadow.includes('inset');

  function sticksOut(element) {
    for (let above = element.parentElement; above !== document.body; above = above.parentElement)
      if (getComputedStyle(above).overflowX !== 'visible') return false;
    const { left, right } = element.getBoundingClientRect();
    const spills = getComputedStyle(element).overflowX === 'visible' && element.scrollWidth > element.clientWidth + 16;
    return left < 0 || right > innerWidth || spills;
  }

  const tried = new Set();
  let before;
  let wanted;

  window.inspector = {
    /** Waits for several idle frames, because effects run a frame after rendering and may send more requests. */
    async settle() {
      for (let idleFrames = 0; idleFrames < 3; idleFrames = isBusy() ? 0 : idleFrames + 1)
        await new Promise((resolve) => (idleFrames > 0 ? requestAnimationFrame(resolve) : setTimeout(resolve, 20)));
      await document.fonts.ready;
    },

    /** If the page is wider than the window, returns by how much, and the innermost elements that stick out. */
    overflow() {
      const excess = document.documentElement.scrollWidth - innerWidth;
      if (excess <= 0) return [];
      const wide = all('body *').filter(sticksOut);
      const innermost = wide.filter((each) => !wide.some((other) => other.parentElement === each));
      return [`${excess} px too wide: ${[...new Set(innermost.map(kindOf))].join(', ')}`];
    },

    /** Returns visible and screen reader text that contains Latin letters, except posts, code and text marked as untranslatable. */
    texts() {
      const spoken = ['aria-label', 'alt', 'title', 'placeholder'];
      const elements = [...document.body.querySelectorAll('*')].filter(
        (each) => !each.closest('noscript, code, kbd, [translate=no], .findings [lang=en], .post-text, .plain article .text'),
      );
      const texts = elements.flatMap((each) => [
        ...spoken.map((name) => each.getAttribute(name)),
        ...[...each.childNodes].map((node) => node.nodeType === Node.TEXT_NODE && node.data),
      ]);
      return [...new Set([document.title, ...texts])].filter((text) => text && /[a-z]{2}/i.test(text));
    },

    /** Returns clickable elements that the keyboard cannot reach. */
    mouseOnlyControls() {
      const isClickable = (element) => getComputedStyle(element).cursor === 'pointer';
      const outermost = all('main *').filter((each) => isClickable(each) && !isClickable(each.parentElement));
      return outermost
        .filter((each) => each.tabIndex < 0 && !each.querySelector(controls) && !each.closest('[aria-hidden], label'))
        .map(kindOf);
    },

    /** Focuses the tab stop before the next untested kind of control. Returns false if none is left. */
    focusBeforeNext() {
      const order = stops();
      const at = order.findIndex((each, index) => index > 0 && !tried.has(kindOf(each)));
      if (at < 0) return false;
      [before, wanted] = [order[at - 1], order[at]];
      tried.add(kindOf(wanted));
      before.focus({ preventScroll: true });
      return true;
    },

    /** Call this after pressing Tab. */
    focusProblems() {
      const order = stops();
      // A list may have loaded more items in between, so this kind of control gets another turn.
      if (order.includes(before) && order[order.indexOf(before) + 1] !== wanted) {
        tried.delete(kindOf(wanted));
        return [];
      }
      if (document.activeElement !== wanted) return [`Tab leads to ${kindOf(document.activeElement)}, not to ${kindOf(wanted)}`];
      const hasRing = [wanted, wanted.parentElement, wanted.nextElementSibling].some(
        (each) => each && [null, '::after'].some((part) => isRing(getComputedStyle(each, part))),
      );
      return hasRing || wanted.matches(':read-write') ? [] : [`${kindOf(wanted)} does not show the focus`];
    },
  };
}
