import { afterAll, expect, test } from 'vitest';
import { limits } from '../../../../src/config/limits.ts';
import { createPageFetcher } from '../../../../src/network/content/link-previews/page/fetcher.ts';
import { systemClock } from '../../../../src/platform/clock.ts';
import { noInternet } from '../../../../src/platform/http/internet.ts';
import { html, redirect, startLinkedSite } from '../../../support/linked-site.ts';

const [news, other, intranet] = await Promise.all([startLinkedSite(), startLinkedSite(), startLinkedSite()]);
const fetcher = createPageFetcher(systemClock, { internet: noInternet, privateOrigins: [news.origin, other.origin] });
afterAll(async () => {
  fetcher.close();
  await Promise.all([news.close(), other.close(), intranet.close()]);
});

const preview = (url: string) => fetcher.fetch(new URL(url), 'https://club.example', new AbortController().signal);
const refresh = (url: string) => html(`<meta http-equiv="refresh" content="0;url=${url}"><title>${url}</title>`);
const embedding = (url: string) => html(`<title>- Videos</title><link rel="alternate" type="application/json+oembed" href="${url}">`);

test('reads a page and an image with long headers', async () => {
  const headers = { 'content-type': 'text/html', 'content-security-policy': 'a'.repeat(60_000) };
  const url = news.serve('/strict', (_, response) =>
    response.writeHead(200, headers).end('<title>A</title><meta name=og:image content=strict>'),
  );
  expect(await preview(url)).toMatchObject({ metadata: { title: 'A' }, imageFile: expect.any(Buffer) });
});

test('returns a cookie only to the origin that set it, and only during one fetch', async () => {
  const received: unknown[] = [];
  const away = other.serve('/away', (request, response) => {
    received.push(request.headers.cookie);
    html('<title>Inside</title>')(request, response);
  });
  const gate = news.serve('/gate', ({ headers: { cookie } }, response) => {
    received.push(cookie);
    response.writeHead(302, { location: cookie ? away : '/gate', 'set-cookie': ['a=1; Domain=127.0.0.1', 'b=2'] }).end();
  });
  for (let round = 0; round < 2; round++) expect(await preview(gate)).toMatchObject({ metadata: { title: 'Inside' } });
  expect(received).toEqual([undefined, 'a=1; b=2', undefined, undefined, 'a=1; b=2', undefined]);
});

test('follows a refresh, which counts as a redirect', async () => {
  expect(await preview(news.serve('/short', refresh(`${other.origin}/story`)))).toMatchObject({ metadata: { title: 'story' } });
  news.serve('/loop-b', redirect('/loop-a'));
  expect(await preview(news.serve('/loop-a', refresh('/loop-b')))).toMatchObject({ ok: false, isTemporary: false });
  expect(news.requests.filter((path) => path.startsWith('/loop'))).toHaveLength(limits.previewRedirectsMax + 1);
});

test('prefers oEmbed to a plain title, unless it is unusable', async () => {
  news.serve('/oembed', html(JSON.stringify({ title: 'Murmuration', provider_name: 'Videos', thumbnail_url: '/still.jpg' })));
  expect(await preview(news.serve('/watch', embedding('/oembed')))).toMatchObject({
    metadata: { title: 'Murmuration', siteName: 'Videos' },
    imageFile: expect.any(Buffer),
  });
  for (const body of ['null', '{"title":7}', '<html>']) {
    news.serve('/oembed', html(body));
    expect(await preview(`${news.origin}/watch`)).toMatchObject({ metadata: { title: '- Videos' } });
  }
});

test('neither a refresh nor oEmbed leads to an origin that is not allowed', async () => {
  expect(await preview(news.serve('/inward', refresh(intranet.origin)))).toMatchObject({ ok: false });
  expect(await preview(news.serve('/inward', embedding(intranet.origin)))).toMatchObject({ metadata: { title: '- Videos' } });
  expect(intranet.requests).toEqual([]);
});
