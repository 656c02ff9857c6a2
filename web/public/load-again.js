// While a cluster is upgraded, a page of one version may ask a gateway of another for its scripts. Loaded again, it comes whole from one of them.
// Where scripts do not run at all, or are long in coming, people read what stands there for those without JavaScript.
const patienceMs = 8_000;
const key = 'starling:loaded-again';
let isOver = false;

addEventListener(
  'error',
  ({ target }) => {
    if (target === window) showPlain();
    // A part that a running page loads later tells of its failure itself.
    if (document.getElementById('app')?.hasChildNodes()) return;
    if (isOver || !/\/assets\//.test(target.src ?? target.href)) return;
    isOver = true;
    const isFirst = Date.now() - Number(remembered()) > 60_000;
    if (!isFirst) showNotice();
    setTimeout(() => location.reload(), isFirst ? 0 : 5_000);
  },
  true,
);
setTimeout(showPlain, patienceMs);
if (!isSupported()) addEventListener('DOMContentLoaded', showOutdated);

/** Tests the newest features that the site needs: lookbehind (Safari 16.4), `color-mix` (Chrome 111) and `Intl.Segmenter` (Firefox 125). */
function isSupported() {
  try {
    return new RegExp('(?<=a)b').test('ab') && CSS.supports('color', 'color-mix(in oklab, red, red)') && 'Segmenter' in Intl;
  } catch {
    return false;
  }
}

function showOutdated() {
  const { lang, text } = noticeOf('outdated');
  const textContent = `${text} (Safari 16.4+, Chrome 111+, Firefox 125+)`;
  const notice = Object.assign(document.createElement('p'), { className: 'outdated-browser', dir: 'auto', lang, textContent });
  notice.setAttribute('role', 'alert');
  document.body.prepend(notice);
}

/** When this page was loaded again, which is now. Without storage it counts as just now, so that it is not loaded again and again. */
function remembered() {
  try {
    const before = sessionStorage.getItem(key);
    if (Date.now() - Number(before) > 60_000) sessionStorage.setItem(key, Date.now());
    return before;
  } catch {
    return Date.now();
  }
}

function showNotice() {
  const { lang, text } = noticeOf('upgrading');
  document.documentElement.lang = lang;
  document.body.dir = 'auto';
  document.body.textContent = text;
}

/** No catalogue can be loaded now, so the build has put each notice into the page in all languages. */
function noticeOf(name) {
  const texts = JSON.parse(document.querySelector(`meta[name=${name}]`).content);
  const wanted = [chosenLanguage(), ...navigator.languages, document.documentElement.lang];
  const lang = wanted.map((tag) => tag?.split('-')[0]).find((each) => texts[each]);
  return { lang, text: texts[lang] };
}

function chosenLanguage() {
  try {
    return JSON.parse(localStorage.getItem(`starling:${new URL('.', document.baseURI).pathname}:language`));
  } catch {
    return null;
  }
}

/** The scripts of the site take it away when they come. */
function showPlain() {
  if (isOver || document.getElementById('app')?.hasChildNodes() !== false || document.querySelector('.plain')) return;
  for (const plain of document.querySelectorAll('noscript')) plain.insertAdjacentHTML('afterend', plain.textContent);
}
