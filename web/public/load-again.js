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

/** No catalogue can be loaded now, so the build has put it into the page in all languages. */
function showNotice() {
  const notices = JSON.parse(document.querySelector('meta[name=upgrading]').content);
  const page = document.documentElement;
  page.lang = [chosenLanguage(), ...navigator.languages, page.lang].map((tag) => tag?.split('-')[0]).find((name) => notices[name]);
  document.body.dir = 'auto';
  document.body.textContent = notices[page.lang];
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
