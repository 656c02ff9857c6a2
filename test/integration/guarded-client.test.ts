import { once } from 'node:events';
import { connect } from 'node:net';
import { brotliCompressSync, gzipSync } from 'node:zlib';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { createGuardedClient, RequestRefused, RequestTimedOut, type GetOptions } from '../../src/platform/http/guarded-client.ts';
import { InternetDisabled, noInternet, systemInternet, type Internet } from '../../src/platform/http/internet.ts';
import { NonPublicAddress } from '../../src/platform/http/public-agents.ts';
import { html, redirect, startLinkedSite } from '../support/linked-site.ts';
import { createManualClock } from '../support/manual-clock.ts';

// Every URL leads to one of these two servers, so that even a broken guard sends nothing elsewhere.
const [site, intranet] = await Promise.all([startLinkedSite(), startLinkedSite()]);
afterAll(() => Promise.all([site.close(), intranet.close()]));

/** Only the injected connector sees this address. */
const publicAddress = '100.128.0.1';
const publicOrigin = `http://localhost:${site.port}`;

function setUp(overrides: Partial<Internet> = {}, privateOrigins: readonly string[] = []) {
  const clock = createManualClock();
  const connections: (readonly string[])[] = [];
  const internet: Internet = {
    resolve: async () => [publicAddress],
    connect(addresses) {
      connections.push(addresses);
      return connect(site.port, '127.0.0.1');
    },
    ...overrides,
  };
  const client = createGuardedClient(clock, { internet, privateOrigins });
  onTestFinished(() => client.close());
  const defaults = { headers: () => ({}), bytesMax: 1_000, timeoutMs: 5_000, redirectsMax: 2, signal: new AbortController().signal };
  const get = (url: string, options?: Partial<GetOptions>) => client.get(new URL(url, publicOrigin), { ...defaults, ...options });
  return { clock, connections, get };
}

test('connects only to the public addresses of a name, and reuses the connection', async () => {
  const { get, connections } = setUp({ resolve: async () => ['127.0.0.1', publicAddress] });
  for (const path of ['/one', '/two']) expect(await get(path)).toMatchObject({ status: 200, isComplete: true });
  expect(connections).toEqual([[publicAddress]]);
});

test.each(['127.0.0.1', '2130706433', '0x7f.1', '[::ffff:127.0.0.1]'])('refuses the literal %s, also after a redirect', async (host) => {
  const { get, connections } = setUp();
  for (const scheme of ['http', 'https']) await expect(get(`${scheme}://${host}:${intranet.port}/`)).rejects.toThrow(NonPublicAddress);
  site.serve('/inward', redirect(`http://${host}:${intranet.port}/`));
  await expect(get('/inward')).rejects.toThrow(NonPublicAddress);
  expect(connections).toEqual([[publicAddress]]);
  expect(intranet.requests).toEqual([]);
});

test('checks a name again for each connection', async () => {
  const answers = [publicAddress, '127.0.0.1'];
  site.serve('/rebind', redirect(`http://localhost:${intranet.port}/`));
  await expect(setUp({ resolve: async () => answers.splice(0, 1) }).get('/rebind')).rejects.toThrow(NonPublicAddress);
});

test('a private origin allows neither other ports nor its redirects', async () => {
  const { get } = setUp(noInternet, [site.origin]);
  expect((await get(site.origin)).status).toBe(200);
  await expect(get(site.serve('/next-door', redirect(intranet.origin)))).rejects.toThrow(NonPublicAddress);
  await expect(get(publicOrigin)).rejects.toThrow(InternetDisabled);
});

test('follows a limited number of redirects, to acceptable URLs only', async () => {
  const { get } = setUp();
  site.serve('/moved', redirect('target'));
  expect((await get('/moved')).url.pathname).toBe('/target');
  await expect(get('/moved', { allowsUrl: ({ pathname }) => pathname !== '/target' })).rejects.toThrow(RequestRefused);
  await expect(get('/moved', { contentType: /json/ })).rejects.toThrow(RequestRefused);
  for (const location of ['/bad', 'data:text/html,x', 'http://', `http://a:b@localhost:${site.port}/`]) {
    site.serve('/bad', redirect(location));
    await expect(get('/bad')).rejects.toThrow(RequestRefused);
  }
});

test.each([
  ['identity', (body: Buffer) => body],
  ['gzip', gzipSync],
  ['br', brotliCompressSync],
])('limits a body after decoding %s', async (encoding, compress) => {
  for (const bytes of [1_000, 300_000]) {
    site.serve('/sized', (_, response) =>
      response.writeHead(200, { 'content-encoding': encoding }).end(compress(Buffer.alloc(bytes, 'a'))),
    );
    expect(await setUp().get('/sized')).toMatchObject({ body: Buffer.alloc(1_000, 'a'), isComplete: bytes === 1_000 });
  }
});

test.each([
  ['identity', Buffer.from('a')],
  ['gzip', gzipSync('')],
])('hangs up on an endless %s body', async (encoding, piece) => {
  let closed: Promise<unknown> | undefined;
  site.serve('/endless', (_, response) => {
    closed = once(response.writeHead(200, { 'content-encoding': encoding }), 'close');
    const write = () => response.write(piece, (error) => error ?? setImmediate(write));
    write();
  });
  expect((await setUp().get('/endless')).isComplete).toBe(false);
  await closed;
});

test('the timeout covers the resolver, the headers and the body', async () => {
  site.serve('/silent', () => undefined);
  for (const { get, clock } of [setUp({ resolve: () => new Promise(() => undefined) }), setUp()])
    await Promise.all([expect(get('/silent')).rejects.toThrow(RequestTimedOut), clock.advance(5_000)]);

  site.serve('/stalled', (_, response) => response.write('start'));
  const socket = connect(site.port, '127.0.0.1');
  const { get, clock } = setUp({ connect: () => socket });
  const response = get('/stalled');
  await expect.poll(() => socket.bytesRead).toBeGreaterThan(0);
  await clock.advance(5_000);
  expect(await response).toMatchObject({ body: Buffer.from('start'), isComplete: false });
});

test('the system connector uses the addresses that it is given', async () => {
  site.serve('/direct', html('direct'));
  const { get } = setUp({ connect: () => systemInternet().connect(['127.0.0.1'], site.port) });
  expect(String((await get('/direct')).body)).toBe('direct');
  await expect(get(`https://localhost:${site.port}/`)).rejects.toThrow(/SSL/);
});

test('repeats a request on a new connection only if a reused one was closed', async () => {
  const { get, connections } = setUp();
  site.serve('/stale', ({ socket }, response) => void (connections.length === 1 ? socket.destroy() : response.end()));
  site.serve('/broken', ({ socket }) => void socket.destroy());
  await get('/one');
  expect(await get('/stale')).toMatchObject({ status: 200 });
  await expect(get('/broken')).rejects.toThrow('socket hang up');
  expect(connections).toHaveLength(3);
});
