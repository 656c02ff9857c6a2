import { readFile } from 'node:fs/promises';
import { createRequire } from 'node:module';
import type { AxeResults } from 'axe-core';
import { chromium } from 'playwright-core';
import type { Browser, BrowserContext, Page } from 'playwright-core';
import { findBrowser } from './browser.ts';

const timeoutMs = 40_000;

/** A person at a browser of their own. */
export interface Window extends Page {
  /** Errors of the page, and what its content security policy refused. */
  readonly complaints: readonly string[];
  /** Origins that it asked for something. */
  readonly origins: ReadonlySet<string>;
}

export interface Windows {
  open(options?: Parameters<Browser['newContext']>[0]): Promise<Window>;
  close(): Promise<void>;
}

/** A headless browser whose windows share nothing: no session, no storage. `full`: see `findBrowser`. */
export async function openWindows({ full = false } = {}): Promise<Windows> {
  const path = await findBrowser({ full });
  const browser = await chromium.launch({ executablePath: path!, args: ['--no-sandbox', '--disable-dev-shm-usage'] });
  return {
    async open(options) {
      const context: BrowserContext = await browser.newContext({ reducedMotion: 'reduce', ...options });
      context.setDefaultTimeout(timeoutMs);
      const page = await context.newPage();
      const complaints: string[] = [];
      const origins = new Set<string>();
      page.on('pageerror', (error) => complaints.push(String(error)));
      page.on('dialog', (dialog) => {
        complaints.push(`it opened a dialog: ${dialog.message()}`);
        void dialog.dismiss();
      });
      page.on('console', (message) => {
        // A gateway that is away is no fault of the page.
        const isFault = message.type() === 'error' && !/Failed to load resource|WebSocket connection/.test(message.text());
        if (isFault) complaints.push(message.text());
      });
      page.on('request', (request) => origins.add(new URL(request.url()).origin));
      return Object.assign(page, { complaints, origins });
    },
    close: () => browser.close(),
  };
}

/** What makes the page, as it stands, hard to use for people with disabilities. */
export async function objectionsOfAxe(window: Window): Promise<string[]> {
  await window.evaluate(await readFile(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8'));
  const { violations } = await window.evaluate<AxeResults>(
    `axe.run({ resultTypes: ['violations'], rules: { 'target-size': { enabled: true } } })`,
  );
  return violations.map(({ id, nodes }) => `${window.url()} ${id}: ${nodes.map(({ html }) => html).join(' ')}`);
}
