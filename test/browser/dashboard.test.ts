import { readFile, rename } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import pg from 'pg';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { findBrowser, startBrowser, type Browser } from '../support/browser.ts';
import { gql } from '../support/graphql-client.ts';
import { createLivedInData } from '../support/lived-in/lived-in-data.ts';
import { startPathProxy } from '../support/path-proxy.ts';
import { endOrphans, runScripted, startStarling, type StarlingProcess } from '../support/starling-process.ts';
import { createTempDir, type TempDir } from '../support/temp-dir.ts';
import { eventually } from '../support/wait-for.ts';
import { upload } from '../support/images.ts';

const chromium = await findBrowser();

let directory: TempDir;
let proxy: Awaited<ReturnType<typeof startPathProxy>>;
let starling: StarlingProcess;
let browser: Browser;
beforeAll(async () => {
  if (chromium === undefined) return;
  directory = await createTempDir('machine-room');
  const dataDirectory = await createLivedInData(join(directory.path, 'data'));
  proxy = await startPathProxy('/sky');
  starling = await startStarling({
    dataDirectory,
    args: ['--operators', 'chief', '--name', 'actors-7', '--public-url', proxy.url, '--backup-to', join(directory.path, 'backup')],
  });
  proxy.forwardTo(starling.url);
  browser = await startBrowser(chromium);
});
afterAll(async () => {
  if (chromium === undefined) return;
  await browser?.close();
  await starling?.stop();
  await proxy?.close();
  await endOrphans(directory.path);
  await directory.remove();
});

async function endConnections(socketFolder: string): Promise<void> {
  const client = new pg.Client({ host: socketFolder, user: 'starling', database: 'postgres' });
  await client.connect();
  await client.query(
    `select pg_terminate_backend(pid) from pg_stat_activity where backend_type = 'client backend' and pid <> pg_backend_pid()`,
  );
  await client.end();
}

test('shows an operator the nodes, shard owners and a post trace, behind a proxy with a path prefix', async (context) => {
  if (chromium === undefined) return context.skip('no Chromium on PATH: install the package chromium to run this');
  const { page } = browser;
  const shown = () => page.evaluate<string>("document.body?.innerText ?? ''");
  await page.open(`${proxy.url}/machine-room`);
  await eventually(async () => (await shown()).includes('Only admins'), 'the page denies access', 20_000);

  expect(starling.output()).toContain(`Site       ${proxy.url}/\n`);
  expect(starling.output()).toContain('has no account yet. Create it with: npx starling user create chief');
  const data = join(directory.path, 'data');
  expect(await runScripted(['user', 'create', 'chief', '--data', data], 'correct horse\n')).toMatchObject({ exitCode: 0 });
  expect(await runScripted(['members-only', 'on', '--data', data], '')).toMatchObject({ exitCode: 0 });
  await page.open(`${proxy.url}/machine-room`);
  await eventually(async () => /members only[\s\S]+Log in$/.test(await shown()), 'a members-only site offers the login', 20_000);
  const login = 'mutation { login(input: { handle: "chief", password: "correct horse" }) { token } }';
  const { token } = (await gql(starling.url, login)).login;
  await page.evaluate(`localStorage.setItem('starling:/sky/:token', ${JSON.stringify(JSON.stringify(token))}); location.reload()`);
  await eventually(async () => /actors-7\s+pid \d+/.test(await shown()), 'the node has its name', 20_000);
  expect(await page.evaluate<number>("document.querySelectorAll('.shards i:not(.free)').length")).toBe(256);
  expect(await page.evaluate<number>("document.querySelectorAll('.shards .moved').length")).toBe(0);
  const color = "getComputedStyle(document.querySelector('.shards i')).backgroundColor";
  expect(await page.evaluate<string>(color)).toMatch(/^oklch\(/);

  await gql(starling.url, 'mutation { createPost(input: { text: "<b>Watch</b> me" }) { position } }', {}, token);
  await eventually(async () => /<b>Watch<\/b> me[\s\S]+committed[\s\S]+delivered/.test(await shown()), 'the post is shown', 20_000);
  // A page that is opened later still has the commands above.
  await page.evaluate("document.body.textContent = ''; location.reload()");
  await eventually(async () => /handled per second\s+[1-9]\d* in [\d.]+ (?:sec|min)/.test(await shown()), 'the history is shown', 20_000);
  await eventually(async () => /Needs attention[\s\S]+on the same disk/.test(await shown()), 'the note about the backup is shown', 20_000);
  await upload(starling.url, token);
  expect(await shown()).not.toContain('is unavailable');
  await rename(join(data, 'media'), join(data, 'unmounted'));
  await eventually(
    async () => /image requests return 503[\s\S]+Media\s+1 stored[\s\S]+The media store is unavailable/.test(await shown()),
    'the media store is reported as unavailable',
    20_000,
  );
  await page.evaluate(await readFile(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8'));
  expect(await page.evaluate('axe.run().then(({ violations }) => violations.map(({ id }) => id))')).toEqual([]);

  // Large numbers must fit inside their cards on a phone.
  await page.resize(390, 800);
  const widths = `[...document.querySelectorAll('.chart .number')].map((number) => {
    number.textContent = '888,888';
    const range = document.createRange();
    range.selectNodeContents(number);
    return number.closest('.card').getBoundingClientRect().right - range.getBoundingClientRect().right;
  })`;
  expect(Math.min(...(await page.evaluate<number[]>(widths)))).toBeGreaterThan(0);

  // The 401 and 403 responses from before the login are expected.
  expect(page.errors.filter((each) => !/40[13]/.test(each))).toEqual([]);

  // Without its database, the gateway cannot check the operator's session.
  await rename(join(data, 'postgres/socket'), join(data, 'postgres/away'));
  await endConnections(join(data, 'postgres/away'));
  await page.evaluate("document.body.textContent = ''; location.reload()");
  await eventually(async () => /Needs attention[\s\S]+database is not responding/.test(await shown()), 'the database is named', 90_000);
  expect(await shown()).not.toContain('gateway is not responding');
  await rename(join(data, 'postgres/away'), join(data, 'postgres/socket'));
});
