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

/** GraphiQL publishes Monaco as a global, and names each editor's document. */
const editorOf = (name: string) => `globalThis.__MONACO?.editor.getEditors().find((each) => each.getModel().uri.path.endsWith('${name}'))`;
const [queryEditor, headerEditor, responseEditor] = ['operation.graphql', 'request-headers.json', 'response.json'].map(editorOf);

/** User actions on the GraphiQL page. */
function userOf(page: BrowserPage) {
  const user = {
    shown: () => page.evaluate<string>(`${responseEditor}.getValue()`),
    headers: () => page.evaluate<string>(`${headerEditor}.getValue()`),
    writeHeaders: (headers: object) => page.evaluate(`${headerEditor}.setValue(${JSON.stringify(JSON.stringify(headers))})`),
    async open(url: string) {
      await page.evaluate('window.isBefore = true');
      await page.open(url);
      const isOpen = () => page.evaluate<boolean>(`Boolean(!window.isBefore && ${queryEditor} && ${headerEditor} && ${responseEditor})`);
      await eventually(isOpen, 'the editors have loaded', 60_000);
    },
    write: (query: string) => page.evaluate(`${queryEditor}.setValue(${JSON.stringify(query)})`),
    run: () => page.evaluate(`document.querySelector('[aria-label="Run operation"]').click()`),
    expectShown: (text: string) => eventually(async () => (await user.shown()).includes(text), `"${text}" is shown`, 30_000),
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
  const [width, available] = await page.evaluate<[number, number]>(
    `[${queryEditor}.getContentWidth(), ${queryEditor}.getLayoutInfo().contentWidth]`,
  );
  expect(width, 'the width of the instructions').toBeLessThanOrEqual(available);
  await user.write('{ publicTimeline(first: 1) { edges { node { text author { handle } } } } }');
  await user.run();
  await user.expectShown('Hello from before');

  await user.write('subscription { userTimeline(handle: "ada") { node { text } } }');
  await user.run();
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
  await user.run();
  await user.expectEvent('Before');
  await page.evaluate("document.querySelector('.graphiql-tab-add').click()");
  await user.expectEvent('After');
  expect(page.errors).toEqual([]);
});

test('behind a path prefix, GraphiQL takes an operation from a link, and its workers check it against the schema', async (context) => {
  if (chromium === undefined) return context.skip(missing);
  browser = await startBrowser(chromium);
  const { page } = browser;
  const link = new URLSearchParams({ query: '{ viewer { wingspan } }', variables: '{ "open": ' });
  await userOf(page).open(`${proxy.url}/graphiql?${link.toString()}`);
  const problems = () => page.evaluate<string[]>('__MONACO.editor.getModelMarkers({}).map(({ message }) => message)');
  await expect
    .poll(problems, { timeout: 60_000 })
    .toEqual(expect.arrayContaining([expect.stringContaining('Cannot query field "wingspan"'), 'Value expected']));
  expect(page.requested.filter((url) => !url.startsWith('data:') && !url.startsWith(`${proxy.url}/`))).toEqual([]);
  expect(page.errors).toEqual([]);
});
