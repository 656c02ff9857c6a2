import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { basename } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createPost, useSystem } from '../api/client/fixture.ts';
import { findBrowser } from '../support/browser.ts';
import { openWindows } from '../support/windows.ts';

const chromium = await findBrowser();
const setUp = useSystem({ origins: '*' });

test.skipIf(chromium === undefined)(
  'the built client retries, uploads and resumes on another origin (skipped without Chromium)',
  async () => {
    const { proxy, token } = await setUp();
    const site = createServer(async ({ url = '' }, response) => {
      if (!url.endsWith('.js')) response.setHeader('content-type', 'text/html').end('<!doctype html>');
      else response.setHeader('content-type', 'text/javascript').end(await readFile(`client/dist/${basename(url)}`));
    });
    await new Promise<void>((resolve) => void site.listen(0, '127.0.0.1', resolve));
    onTestFinished(() => void site.close());
    const windows = await openWindows();
    onTestFinished(() => windows.close());
    const page = await windows.open();
    await page.goto(`http://127.0.0.1:${(site.address() as AddressInfo).port}/`);
    await page.evaluate(`import('/index.js').then(({ createClient }) => {
    window.client = createClient({ url: '${proxy.url}', token: async () => '${token}' });
    window.posts = client.subscribe('subscription { homeTimeline { node { text } } }');
    return posts.ready;
  })`);
    for (const text of ['one', 'two']) {
      proxy.faults = ['drop'];
      await proxy.withoutSockets(() => page.evaluate(`client.request('${createPost}', { text: '${text}' })`));
      expect(await page.evaluate('posts.next()')).toMatchObject({ value: { homeTimeline: { node: { text } } } });
    }
    expect(await page.evaluate("client.request('{ viewer { postCount } }')")).toEqual({ viewer: { postCount: 2 } });
    const upload = "new OffscreenCanvas(8, 6).getContext('2d').canvas.convertToBlob().then(client.upload)";
    expect(await page.evaluate(upload)).toMatchObject({ width: 8, height: 6 });
  },
);
