import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { findBrowser, startBrowser, type Browser, type BrowserPage } from '../support/browser.ts';
import { gql } from '../support/graphql-client.ts';
import { createLivedInData } from '../support/lived-in/lived-in-data.ts';
import { tokenOf } from '../support/lived-in/log-in.ts';
import { startPathProxy } from '../support/path-proxy.ts';
import { endOrphans, startStarling, type StarlingProcess } from '../support/starling-process.ts';
import { createTempDir, type TempDir } from '../support/temp-dir.ts';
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

/** User actions on the GraphiQL page. */
function userOf(page: BrowserPage) {
  const queryEditor = "document.querySelector('.graphiql-query-editor .CodeMirror').CodeMirror";
  // The first editor is for variables.
  const headerEditor = "document.querySelectorAll('.graphiql-editor-tool .CodeMirror')[1].CodeMirror";
  // GraphiQL parses a document after a delay, and executes the last one it parsed.
  const hasParsed = (document: string) => `${queryEditor}.documentAST?.loc.source.body ${document}`;
  const user = {
    shown: () => page.evaluate<string>("document.querySelector('.result-window')?.innerText ?? ''"),
    headers: () => page.evaluate<string>(`${headerEditor}.getValue()`),
    writeHeaders: (headers: object) => page.evaluate(`${headerEditor}.setValue(${JSON.stringify(JSON.stringify(headers))})`),
    async open(url: string) {
      await page.evaluate('window.isBefore = true');
      await page.open(url);
      const isOpen = () => page.evaluate<boolean>(`!window.isBefore && ${hasParsed('!== undefined')}`);
      await eventually(isOpen, 'the page has read its first document', 60_000);
    },
    async write(query: string) {
      await page.evaluate(`${queryEditor}.setValue(${JSON.stringify(query)})`);
      await eventually(() => page.evaluate<boolean>(hasParsed(`=== ${JSON.stringify(query)}`)), 'the page has read the document', 30_000);
    },
    /** The button does nothing until the result pane has loaded. During execution, it becomes a stop button. */
    press: () => page.evaluate("document.querySelector('.graphiql-execute-button[aria-label^=Execute]')?.click()"),
    /** Posts repeatedly, because GraphiQL does not show when the subscription has started. */
    async expectEvent(what: string) {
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

test('GraphiQL loads only from the gateway, and runs queries and subscriptions', async (context) => {
  if (chromium === undefined) return context.skip(missing);
  await post('Hello from before');
  browser = await startBrowser(chromium);
  const { page } = browser;
  const user = userOf(page);
  await page.resize(1280, 800);
  await user.open(`${starling.url}/graphiql`);
  const { width, clientWidth } = await page.evaluate<{ width: number; clientWidth: number }>(
    "document.querySelector('.graphiql-query-editor .CodeMirror').CodeMirror.getScrollInfo()",
  );
  expect(width, 'the width of the instructions').toBeLessThanOrEqual(clientWidth);
  await user.write('{ publicTimeline(first: 1) { edges { node { text author { handle } } } } }');
  // Each click clears the result pane, so check it first.
  const hasResponse = async () => {
    const isShown = (await user.shown()).includes('Hello from before');
    if (!isShown) await user.press();
    return isShown;
  };
  await eventually(hasResponse, 'the response is shown', 30_000, 200);

  await user.write('subscription { userTimeline(handle: "ada") { node { text } } }');
  const isConnected = async () => {
    await user.press();
    return page.requested.some((url) => url.startsWith('ws://'));
  };
  await eventually(isConnected, 'the page opens a WebSocket', 30_000, 500);
  await user.expectEvent('Pushed');

  const { host } = new URL(starling.url);
  const elsewhere = page.requested.filter((url) => !url.startsWith('data:') && new URL(url).host !== host);
  expect(elsewhere).toEqual([]);
  expect(page.requested.length).toBeGreaterThan(6);
  expect(page.errors).toEqual([]);
});

test('behind a path prefix, GraphiQL keeps its headers across a reload, and its subscription when a tab is added', async (context) => {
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
    return page.requested.some((url) => url.startsWith('ws://'));
  };
  await eventually(isConnected, 'the page opens a WebSocket', 30_000, 500);
  await user.expectEvent('Before');
  await page.evaluate("document.querySelector('.graphiql-tab-add').click()");
  await user.expectEvent('After');
  expect(page.errors).toEqual([]);
});
