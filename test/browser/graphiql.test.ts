import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { findBrowser, startBrowser } from '../support/browser.ts';
import type { Browser, BrowserPage } from '../support/browser.ts';
import { gql } from '../support/graphql-client.ts';
import { createLivedInData } from '../support/lived-in/lived-in-data.ts';
import { tokenOf } from '../support/lived-in/log-in.ts';
import { startPathProxy } from '../support/path-proxy.ts';
import { endOrphans, startStarling } from '../support/starling-process.ts';
import type { StarlingProcess } from '../support/starling-process.ts';
import { createTempDir } from '../support/temp-dir.ts';
import type { TempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';

const chromium = await findBrowser();
const missing = 'no Chromium on PATH: install the package chromium to run this';

let directory: TempDir;
let proxy: Awaited<ReturnType<typeof startPathProxy>>;
let starling: StarlingProcess;
let browser: Browser | undefined;
let token: string;
beforeAll(async () => {
  if (chromium === undefined) return;
  directory = await createTempDir('graphiql');
  proxy = await startPathProxy('/starling');
  starling = await startStarling({
    dataDirectory: await createLivedInData(join(directory.path, 'data')),
    args: ['--public-url', proxy.url],
  });
  proxy.forwardTo(starling.url);
  token = await tokenOf(starling.url, 'ada');
});
afterEach(() => browser?.close());
afterAll(async () => {
  if (chromium === undefined) return;
  await starling?.stop();
  await proxy?.close();
  await endOrphans(directory.path);
  await directory.remove();
});

const post = (text: string) =>
  gql(starling.url, 'mutation ($text: String!) { createPost(input: { text: $text }) { position } }', { text }, token);

/** What a user does with the page. */
function userOf(page: BrowserPage) {
  const queryEditor = "document.querySelector('.graphiql-query-editor .CodeMirror').CodeMirror";
  // Variables stand before it.
  const headerEditor = "document.querySelectorAll('.graphiql-editor-tool .CodeMirror')[1].CodeMirror";
  // The page parses a document a moment after it was written, and runs what it has parsed.
  const hasRead = (document: string) => `${queryEditor}.documentAST?.loc.source.body ${document}`;
  const user = {
    shown: () => page.evaluate<string>("document.querySelector('.result-window')?.innerText ?? ''"),
    headers: () => page.evaluate<string>(`${headerEditor}.getValue()`),
    writeHeaders: (headers: object) => page.evaluate(`${headerEditor}.setValue(${JSON.stringify(JSON.stringify(headers))})`),
    async open(url: string) {
      await page.evaluate('window.isBefore = true');
      await page.open(url);
      const isOpen = () => page.evaluate<boolean>(`!window.isBefore && ${hasRead('!== undefined')}`);
      await eventually(isOpen, 'the page has read its first document', 60_000);
    },
    async write(query: string) {
      await page.evaluate(`${queryEditor}.setValue(${JSON.stringify(query)})`);
      await eventually(() => page.evaluate<boolean>(hasRead(`=== ${JSON.stringify(query)}`)), 'the page has read the document', 30_000);
    },
    /** While the page loads its pane for answers, the button does nothing. Once it works, it becomes the one that stops. */
    press: () => page.evaluate("document.querySelector('.graphiql-execute-button[aria-label^=Execute]')?.click()"),
    /** A subscription shows nothing from before it began, and the page does not say when that is. */
    async isPushed(what: string) {
      let number = 0;
      const isShown = async () => {
        await post(`${what} ${++number}`);
        return (await user.shown()).includes(what);
      };
      await eventually(isShown, `"${what}" is pushed`, 30_000, 200);
    },
  };
  return user;
}

test('the page in a browser loads from the gateway alone, queries, and is pushed new posts', async (context) => {
  if (chromium === undefined) return context.skip(missing);
  await post('Hello from before');
  browser = await startBrowser(chromium);
  const { page } = browser;
  const user = userOf(page);
  await user.open(`${starling.url}/graphiql`);
  await user.write('{ publicTimeline(first: 1) { edges { node { text author { handle } } } } }');
  // Each press empties the pane, so the look comes first.
  const isAnswered = async () => {
    const isShown = (await user.shown()).includes('Hello from before');
    if (!isShown) await user.press();
    return isShown;
  };
  await eventually(isAnswered, 'the answer is shown', 30_000, 200);

  await user.write('subscription { userTimeline(handle: "ada") { node { text } } }');
  const isConnected = async () => {
    await user.press();
    return page.requested.some((address) => address.startsWith('ws://'));
  };
  await eventually(isConnected, 'the page opens a WebSocket', 30_000, 500);
  await user.isPushed('Pushed');

  const { host } = new URL(starling.url);
  const elsewhere = page.requested.filter((address) => !address.startsWith('data:') && new URL(address).host !== host);
  expect(elsewhere).toEqual([]);
  expect(page.requested.length).toBeGreaterThan(6);
  expect(page.errors).toEqual([]);
});

test('below a path of a proxy it keeps its log-in over a reload, and a subscription when a second tab is opened', async (context) => {
  if (chromium === undefined) return context.skip(missing);
  browser = await startBrowser(chromium);
  const { page } = browser;
  const user = userOf(page);
  await user.open(`${proxy.url}/graphiql`);
  const headers = { Authorization: `Bearer ${token}` };
  await user.writeHeaders(headers);
  await eventually(() => page.evaluate<boolean>("Object.values(localStorage).join().includes('Bearer st_')"), 'the page keeps the headers');
  await user.open(`${proxy.url}/graphiql`);
  expect(JSON.parse(await user.headers())).toEqual(headers);

  await user.write('subscription { homeTimeline { node { text } } }');
  const isConnected = async () => {
    await user.press();
    return page.requested.some((address) => address.startsWith('ws://'));
  };
  await eventually(isConnected, 'the page opens a WebSocket', 30_000, 500);
  await user.isPushed('Before');
  await page.evaluate("document.querySelector('.graphiql-tab-add').click()");
  await user.isPushed('After');
  expect(page.errors).toEqual([]);
});
