import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { chromium, type Browser, type BrowserContextOptions, type Page } from 'playwright-core';
import { findBrowser } from './browser.ts';

const timeoutMs = 40_000;
const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** Chromium flags that reduce processes and threads, and skip optimizing short-lived code. */
const lowOverheadFlags = [
  '--disable-gpu',
  '--disable-software-rasterizer',
  '--in-process-gpu',
  '--disable-site-isolation-trials',
  '--enable-features=NetworkServiceInProcess2,CDPScreenshotNewSurface',
  '--disable-features=RenderDocument,SpareRendererForSitePerProcess,PartitionAllocBackupRefPtr,PaintHolding,HttpsUpgrades,NetworkTimeServiceQuerying',
  '--js-flags=--single-threaded-gc --min-semi-space-size=16 --no-turbofan',
];

/** One user's isolated browser window. */
export interface Window extends Page {
  /** Page errors, unexpected dialogs and content security policy violations. */
  readonly complaints: readonly string[];
  /** The origins that the page has sent requests to. */
  readonly origins: ReadonlySet<string>;
  /** Logs in from the next page load onward. `site` is the website's root URL. */
  logInWithToken(site: string, token: string | undefined): Promise<void>;
  /** Navigates by clicking a link, so that client-side routing applies. */
  follow(url: string): Promise<void>;
}

export interface Windows {
  open(options?: BrowserContextOptions): Promise<Window>;
  /** Resets all windows and returns them to the pool, because a new window has to load and compile everything again. */
  vacate(): Promise<void>;
  close(): Promise<void>;
}

/** Launches a headless browser whose windows share no session or storage. For `full`, see `findBrowser`. */
export async function openWindows({ full = false } = {}): Promise<Windows> {
  const browser = await chromium.launch({
    executablePath: (await findBrowser({ full }))!,
    args: full ? ['--disable-gpu'] : lowOverheadFlags,
  });
  type PooledWindow = Awaited<ReturnType<typeof newWindow>> & { readonly kind: string };
  const [taken, free]: [PooledWindow[], PooledWindow[]] = [[], []];
  return {
    async open({ viewport, ...options } = {}) {
      const kind = JSON.stringify(options);
      const size = viewport ?? { width: 1280, height: 720 };
      const at = free.findIndex((each) => each.kind === kind);
      const pooled = at < 0 ? { kind, ...(await newWindow(browser, { ...options, viewport: size })) } : free.splice(at, 1)[0]!;
      taken.push(pooled);
      await pooled.window.setViewportSize(size);
      return pooled.window;
    },
    async vacate() {
      const left = taken.splice(0).filter(({ window }) => !window.isClosed());
      await Promise.all(left.map(({ empty }) => empty()));
      free.unshift(...left);
    },
    close: () => browser.close(),
  };
}

async function newWindow(browser: Browser, options: BrowserContextOptions) {
  const context = await browser.newContext({ reducedMotion: 'reduce', ...options });
  context.setDefaultTimeout(timeoutMs);
  const page = await context.newPage();
  const complaints = collectErrors(page);
  const origins = new Set<string>();
  page.on('request', (request) => origins.add(new URL(request.url()).origin));
  const scripts: Awaited<ReturnType<Page['addInitScript']>>[] = [];
  const addScript = page.addInitScript.bind(page);
  const window: Window = Object.assign(page, {
    complaints,
    origins,
    async addInitScript(script: string) {
      scripts.push(await addScript(script));
      return scripts.at(-1)!;
    },
    async logInWithToken(site: string, token: string | undefined) {
      await window.addInitScript(`localStorage['starling:${new URL(`${site}/`).pathname}:token'] ??= '"${token}"'`);
    },
    async follow(url: string) {
      if (page.url() === 'about:blank') return void (await page.goto(url));
      await page.evaluate(`{
        const link = Object.assign(document.createElement('a'), { href: ${JSON.stringify(url)} });
        document.body.appendChild(link).click();
        link.remove();
      }`);
    },
  });

  async function empty(): Promise<void> {
    await Promise.all([page.unrouteAll({ behavior: 'ignoreErrors' }), ...scripts.splice(0).map((script) => script.dispose())]);
    await page.evaluate(`addEventListener('pagehide', () => origin !== 'null' && sessionStorage.clear())`);
    await page.goto('about:blank');
    const devTools = await context.newCDPSession(page);
    for (const origin of origins)
      await devTools.send('Storage.clearDataForOrigin', { origin, storageTypes: 'cookies,local_storage,indexeddb' });
    await devTools.detach();
    origins.clear();
    complaints.length = 0;
  }
  return { window, empty };
}

function collectErrors(page: Page): string[] {
  const complaints: string[] = [];
  page.on('pageerror', (error) => complaints.push(String(error)));
  page.on('dialog', (dialog) => {
    // A test may leave a form without saving it.
    if (dialog.type() === 'beforeunload') return void dialog.accept();
    complaints.push(`it opened a dialog: ${dialog.message()}`);
    void dialog.dismiss();
  });
  page.on('console', (message) => {
    // Network errors from an unavailable gateway are not bugs in the page.
    const isPageError = message.type() === 'error' && !/Failed to load resource|WebSocket connection/.test(message.text());
    if (isPageError) complaints.push(message.text());
  });
  return complaints;
}

/**
 * Returns the accessibility violations that axe finds in part of the current page.
 * `browser/pages` checks the initial state of every page, so other tests need this only for content that appears after an interaction.
 */
export async function axeViolations(window: Window, part: string | { exclude: string }, rules?: readonly string[]): Promise<string[]> {
  if (!(await window.evaluate(`'axe' in window`))) await window.evaluate(`${axe};0`);
  const options = {
    resultTypes: ['violations'],
    selectors: false,
    preload: false,
    runOnly: rules,
    rules: { 'target-size': { enabled: true } },
  };
  // A control that happens to be scrolled under the sticky header would count as too close to the header's buttons.
  return window.evaluate(`(async () => {
    const headers = [...document.querySelectorAll('header')].filter((each) => getComputedStyle(each).position === 'sticky');
    for (const { style } of headers) style.position = 'relative';
    const { violations } = await axe.run(${JSON.stringify(part)}, ${JSON.stringify(options)});
    for (const { style } of headers) style.position = '';
    return violations.map(({ id, nodes }) => id + ': ' + nodes.map(({ html }) => html).join(' '));
  })()`);
}

/** Opens a page that the navigation lists under More. */
export async function openFromMore(window: Page, name: string): Promise<void> {
  await window.getByRole('navigation', { name: 'Main' }).getByRole('button', { name: 'More' }).click();
  await window.getByRole('dialog', { name: 'More' }).getByRole('link', { name }).click();
}
