// Runs in the page, before its own scripts.
{
  let asking = 0;
  const { fetch } = window;
  window.fetch = async (...request) => {
    asking += 1;
    try {
      const answer = await fetch(...request);
      await answer.clone().text();
      return answer;
    } finally {
      asking -= 1;
    }
  };

  const all = (selector) => [...document.querySelectorAll(selector)].filter((each) => each.checkVisibility({ visibilityProperty: true }));
  const nameOf = (element) => [element.localName, ...element.classList, element.getAttribute('type') ?? []].flat().join('.');
  const kindOf = (element) => `${nameOf(element.parentElement)} > ${nameOf(element)}`;
  const controls = 'a[href], button, input, select, textarea, summary, [tabindex="0"]';
  const isBusy = () =>
    asking > 0 || !document.querySelector('main') || all('.spinner').some((birds) => birds.getBoundingClientRect().top < innerHeight);
  /** A group of choices is one stop. */
  function isOtherChoice(control) {
    if (control.type !== 'radio') return false;
    const group = [...(control.form ?? document).querySelectorAll(`[name="${control.name}"]`)];
    return control !== (group.find(({ checked }) => checked) ?? group[0]);
  }
  const stops = () => all(controls).filter((each) => each.tabIndex >= 0 && !each.disabled && !isOtherChoice(each));

  const isRing = ({ outlineStyle, boxShadow }) => outlineStyle !== 'none' || boxShadow.includes('inset');

  const tried = new Set();
  let wanted;

  window.inspector = {
    /** Effects run a frame after what was drawn, and may ask for more. */
    async settle() {
      for (let calm = 0; calm < 3; calm = isBusy() ? 0 : calm + 1)
        await new Promise((resolve) => (calm > 0 ? requestAnimationFrame(resolve) : setTimeout(resolve, 20)));
      await document.fonts.ready;
    },

    overflow: () => document.documentElement.scrollWidth - innerWidth,

    /** What is read or heard, but for posts, keys, addresses and names of machines. */
    texts() {
      const spoken = ['aria-label', 'alt', 'title', 'placeholder'];
      const elements = [...document.body.querySelectorAll('*')].filter(
        (each) => !each.closest('noscript, code, kbd, [translate=no], .post-text, .plain article .text'),
      );
      const texts = elements.flatMap((each) => [
        ...spoken.map((name) => each.getAttribute(name)),
        ...[...each.childNodes].map((node) => node.nodeType === Node.TEXT_NODE && node.data),
      ]);
      return [...new Set([document.title, ...texts])].filter((text) => text && /[a-z]{2}/i.test(text));
    },

    /** What invites a click, and has nothing that takes the focus. */
    forMouseAlone() {
      const isClickable = (element) => getComputedStyle(element).cursor === 'pointer';
      const outermost = all('main *').filter((each) => isClickable(each) && !isClickable(each.parentElement));
      return outermost
        .filter((each) => each.tabIndex < 0 && !each.querySelector(controls) && !each.closest('[aria-hidden], label'))
        .map(kindOf);
    },

    /** Puts the focus before a kind of control that was not tried yet, if there is one. */
    standBeforeNext() {
      const order = stops();
      const at = order.findIndex((each, index) => index > 0 && !tried.has(kindOf(each)));
      if (at < 0) return false;
      wanted = order[at];
      tried.add(kindOf(wanted));
      order[at - 1].focus({ preventScroll: true });
      return true;
    },

    /** After the Tab key. */
    faultsOfFocus() {
      if (document.activeElement !== wanted) return [`Tab leads to ${kindOf(document.activeElement)}, not to ${kindOf(wanted)}`];
      const hasRing = [wanted, wanted.parentElement, wanted.nextElementSibling].some(
        (each) => each && [null, '::after'].some((part) => isRing(getComputedStyle(each, part))),
      );
      return hasRing || wanted.matches(':read-write') ? [] : [`${kindOf(wanted)} does not show the focus`];
    },
  };
}
