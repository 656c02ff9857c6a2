import { once } from 'node:events';
import { get, type IncomingMessage } from 'node:http';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { brotliCompressSync } from 'node:zlib';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createSchema } from '../../src/gateway/graphql/schema.ts';
import { createGateway, type Gateway } from '../../src/gateway/http/server.ts';
import { createTempDir, type TempDir } from '../support/temp-dir.ts';
import { startSystem, type System } from '../integration/gateway/system.ts';
import { networkApi } from '../support/network-api.ts';
import { networkRoutes } from '../../src/api/routes.ts';

const index = `<!doctype html><html lang="en"><head><meta charset="utf-8" /><title>Starling</title></head>
<body><div id="app"></div><script type="module" src="./assets/main-1a2b.js"></script></body></html>`;
const script = 'console.log("hello");'.repeat(50);

let system: System;
let directory: TempDir;
let gateway: Gateway;
let url: string;
let token: string;
beforeAll(async () => {
  system = await startSystem();
  directory = await createTempDir('site');
  await mkdir(join(directory.path, 'assets'));
  await writeFile(join(directory.path, 'index.html'), index);
  await writeFile(join(directory.path, 'icon.svg'), '<svg xmlns="http://www.w3.org/2000/svg"/>');
  await writeFile(join(directory.path, 'assets/main-1a2b.js'), script);
  await writeFile(join(directory.path, 'assets/main-1a2b.js.br'), brotliCompressSync(script));
  gateway = await createGateway(system.services, {
    schema: createSchema(networkApi),
    ready: async () => ({ ready: true, details: {} }),
    routes: networkRoutes(system.services, directory.path),
  });
  ({ url } = await gateway.listen({ host: '127.0.0.1', port: 0 }));
  ({ token } = await system.register('ada'));
});
afterAll(async () => {
  await gateway?.close();
  await system?.stop();
  await directory?.remove();
});

const browser = { accept: 'text/html,application/xhtml+xml,*/*;q=0.8' };
async function open(path: string, headers: Record<string, string> = browser) {
  const response = await fetch(`${url}${path}`, { headers, redirect: 'manual' });
  return { status: response.status, headers: response.headers, text: await response.text() };
}

/** Sends a conditional request as a browser does. `fetch` would add `Cache-Control: no-cache`. */
async function conditionalStatus(path: string, tag: string): Promise<number | undefined> {
  const [response] = (await once(get(`${url}${path}`, { headers: { 'if-none-match': tag } }), 'response')) as [IncomingMessage];
  response.resume();
  return response.statusCode;
}

async function post(input: object) {
  const create = 'mutation ($input: CreatePostInput!) { createPost(input: $input) { post { id url } position } }';
  const { createPost } = await system.gql(create, { input }, token);
  return { id: createPost.post.id as string, path: new URL(createPost.post.url).pathname };
}

test('every route serves the page with headers that forbid third-party scripts and framing', { tags: 'journey' }, async () => {
  for (const path of ['/', '/everyone', '/search?q=x', '/settings/sessions', '/tags/sky', '/@ada', '/@ada/followers']) {
    const { status, headers, text } = await open(path);
    expect([path, status, text.includes('src="./assets/main-1a2b.js"')]).toEqual([path, 200, true]);
    const policy = headers.get('content-security-policy')!;
    expect(policy).toContain("default-src 'none'; script-src 'self'; style-src 'self'");
    expect(policy).toContain("frame-ancestors 'none'");
    expect(policy).not.toContain('unsafe');
    expect(headers.get('x-frame-options')).toBe('DENY');
    // On nested paths, relative URLs must still resolve from the site's root.
    expect([path, /<head><base href="([^"]+)"/.exec(text)?.[1]]).toEqual([path, path.lastIndexOf('/') > 0 ? '../' : './']);
  }
});

test('assets are compressed, and those with a content hash are cached indefinitely', async () => {
  const asset = await open('/assets/main-1a2b.js', { 'accept-encoding': 'gzip, br' });
  expect(asset.text).toBe(script);
  expect(Object.fromEntries(asset.headers)).toMatchObject({
    'content-type': 'application/javascript; charset=utf-8',
    'content-encoding': 'br',
    'cache-control': 'public, max-age=31536000, immutable',
    vary: 'accept-encoding',
  });
  expect((await open('/assets/main-1a2b.js', { 'accept-encoding': 'identity' })).headers.get('content-encoding')).toBeNull();
  expect((await open('/assets/main-1a2b.js', { 'accept-encoding': 'br;q=0' })).headers.get('content-encoding')).toBeNull();

  const icon = await open('/icon.svg');
  expect([icon.status, icon.headers.get('cache-control')]).toEqual([200, 'no-cache']);
  const tag = icon.headers.get('etag')!.replace(/^W\//, '');
  for (const ifNoneMatch of [tag, `W/${tag}`, `"other", W/${tag}`, '*'])
    expect([ifNoneMatch, await conditionalStatus('/icon.svg', ifNoneMatch)]).toEqual([ifNoneMatch, 304]);
  expect(await conditionalStatus('/icon.svg', '"other"')).toBe(200);
  for (const path of ['/assets/other.js', '/assets/..%2findex.html', '/assets/%2e%2e/%2e%2e/package.json'])
    expect([path, (await open(path, {})).status]).toEqual([path, 404]);
  expect((await open('/robots.txt')).text).toBe('User-agent: *\nDisallow: /rest\n');
});

test('a profile can be paginated without JavaScript, and has a link preview', async () => {
  const bio = 'Counts <birds> & "clouds"';
  await system.gql('mutation ($bio: String) { updateProfile(input: { name: "Ada L", bio: $bio }) { user { id } } }', { bio }, token);
  for (let number = 1; number <= 21; number += 1) await post({ text: `Note ${number}.` });
  const { status, text } = await open('/@Ada');
  expect(status).toBe(200);
  expect(text).toContain('<title>Ada L (@ada)</title>');
  expect(text).toContain('<meta property="og:description" content="Counts &lt;birds&gt; &amp; &quot;clouds&quot;" />');
  expect(text).toContain(`<link rel="canonical" href="${url}/@ada" />`);
  expect(text).toContain(`<meta property="og:image" content="${url}/preview.png" />`);
  expect(text).toContain('Note 21.');
  expect(text).not.toContain('Note 1.');
  const [, older] = /<a href="\.(\/@ada\?after=[^"]+)">/.exec(text)!;
  expect((await open(older!)).text).toContain('Note 1.');
});

test('a post is rendered in its thread, with HTML escaped', async () => {
  const hostile = '</noscript><script>alert(1)</script><img src=x onerror=alert(2)> $& $1 "\'';
  const first = await post({ text: hostile });
  const reply = await post({ text: 'An answer', inReplyTo: first.id });
  const last = await post({ text: 'And another', inReplyTo: reply.id });
  const { status, text } = await open(reply.path);
  expect(status).toBe(200);
  expect(text).toContain('<meta property="og:type" content="article" />');
  expect(text).toContain('<meta name="description" content="An answer" />');
  expect(text).toContain(`href=".${last.path}"`);
  expect(text).toContain('&lt;/noscript&gt;&lt;script&gt;alert(1)&lt;/script&gt;&lt;img src=x onerror=alert(2)&gt; $&amp; $1 &quot;&#39;');
  expect(text.match(/<script/g)).toHaveLength(1);
  expect((await open(first.path)).text).toContain('content="&lt;/noscript&gt;');
});

test('a content warning collapses the text, and replaces it in the link preview', async () => {
  const { path } = await post({ text: 'The butler did it', contentWarning: 'The end of a film', visibility: 'UNLISTED' });
  const { text } = await open(path);
  expect(text).toContain('<meta property="og:description" content="The end of a film" />');
  expect(text).toMatch(/<details>\s*<summary dir="auto">The end of a film<\/summary>\s*<p class="text" dir="auto">The butler did it<\/p>/);
  expect(text).toContain('<meta name="robots" content="noindex" />');
});

test('missing and deleted pages return 404, as HTML for browsers and JSON for other clients', async () => {
  const { id, path } = await post({ text: 'Soon gone' });
  const { deletePost } = await system.gql('mutation ($id: ID!) { deletePost(input: { id: $id }) { position } }', { id }, token);
  await system.gql('query ($at: Position) { publicTimeline(atLeast: $at) { edges { cursor } } }', { at: deletePost.position });
  for (const missing of [path, '/@nobody', '/@ada/100000000000000001', '/@ada/x', '/nowhere', '/@%00'])
    expect([missing, await open(missing)]).toMatchObject([missing, { status: 404, text: expect.stringContaining('Page not found') }]);
  expect((await open('/nowhere', {})).headers.get('content-type')).toContain('json');
});

test('/.well-known/change-password redirects to the settings', async () => {
  const { status, headers } = await open('/.well-known/change-password');
  expect([status, headers.get('location')]).toEqual([302, '../settings/account']);
});

test('a URL with a trailing slash redirects to the URL without it', async () => {
  for (const path of ['/@ada', '/everyone', '/tags/sky', '/@ada/followers', '/@ada/100000000000000001']) {
    const { status, headers } = await open(`${path}/?x=1`);
    expect([status, new URL(headers.get('location') ?? '', `${url}${path}/`).href]).toEqual([301, `${url}${path}?x=1`]);
  }
});

test('a link with a GraphQL query redirects to GraphiQL', async () => {
  const { status, headers } = await open('/?query=%7B%20viewer%20%7B%20id%20%7D%20%7D');
  expect([status, headers.get('location')]).toEqual([302, './graphiql?query=%7B%20viewer%20%7B%20id%20%7D%20%7D']);
  // If the website has not been built, the root redirects there too.
  expect((await fetch(system.url, { redirect: 'manual' })).headers.get('location')).toBe('./graphiql');
});
