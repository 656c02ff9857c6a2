// During a cluster upgrade, a page may request its scripts from a gateway of another version. This script then reloads the page. If the
// site's scripts fail or load slowly, it shows the server-rendered `noscript` content.
const fallbackDelayMs = 8_000;
const key = 'starling:loaded-again';
let isReloading = false;

addEventListener(
  'error',
  ({ target }) => {
    if (target === window) showPlain();
    // Once the app is running, lazily loaded components report their own failures.
    if (document.getElementById('app')?.hasChildNodes()) return;
    if (isReloading || !/\/assets\//.test(target.src ?? target.href)) return;
    isReloading = true;
    const isFirst = Date.now() - Number(recordReload()) > 60_000;
    if (!isFirst) showNotice();
    setTimeout(() => location.reload(), isFirst ? 0 : 5_000);
  },
  true,
);
setTimeout(showPlain, fallbackDelayMs);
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

/**
 * Records this reload and returns the time of the previous one. Without storage, it returns the current time to prevent a fast reload loop.
 */
function recordReload() {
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

/** Translations cannot be loaded at this point, so the build embeds each notice in every language. */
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

/** Shows the server-rendered content. The app removes it when it starts. */
function showPlain() {
  if (isReloading || document.getElementById('app')?.hasChildNodes() !== false || document.querySelector('.plain')) return;
  for (const plain of document.querySelectorAll('noscript')) plain.insertAdjacentHTML('afterend', plain.textContent);
}
