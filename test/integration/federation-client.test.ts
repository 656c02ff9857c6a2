import { afterAll, afterEach, expect, test, vi } from 'vitest';
import { limits } from '../../src/config/limits.ts';
import { FederationClient } from '../../src/network/federation/protocol/client.ts';
import { noInternet } from '../../src/platform/http/internet.ts';
import { NonPublicAddress } from '../../src/platform/http/public-agents.ts';
import { generateKeys, startScriptedPeer } from '../support/federation/scripted-peer.ts';
import { createManualClock } from '../support/manual-clock.ts';
import { lookUpAddress } from '../../src/network/federation/stores/actors/webfinger.ts';
import { fetchDocumentOfPage } from '../../src/network/federation/protocol/alternate.ts';
import { readKeys } from '../../src/network/federation/protocol/keys.ts';

// Every URL leads to one of these servers, so that even a broken guard sends nothing elsewhere.
const [peer, intranet, own] = await Promise.all([startScriptedPeer(), startScriptedPeer(), startScriptedPeer()]);
const [clock, connect] = [createManualClock(), vi.fn<typeof noInternet.connect>(noInternet.connect.bind(noInternet))];
const client = new FederationClient({
  clock,
  internet: { resolve: async () => ['127.0.0.1'], connect },
  privateOrigins: [peer.origin],
  origin: own.origin,
  privateKey: generateKeys().privateKey,
  isOpen: async () => true,
  allowsHost: () => true,
});
const id = `${peer.origin}/document`;

afterEach(() => void (peer.intercept = undefined));
afterAll(() => {
  client.close();
  for (const server of [peer, intranet, own]) server.stop();
});

function respondWith(status: number, headers: Record<string, string>, body: object = {}): void {
  peer.intercept = (_, response) =>
    Boolean(response.writeHead(status, { 'content-type': 'application/activity+json', ...headers }).end(JSON.stringify(body)));
}

test.for(['127.0.0.1', 'localhost'])('no fetch, delivery, redirect or id leads to the private host %s', async (host) => {
  const url = `https://${host}:${new URL(intranet.origin).port}/`;
  const refusal = { kind: 'refused', cause: expect.any(NonPublicAddress) };
  await expect(client.fetchJson(url)).rejects.toMatchObject(refusal);
  const delivery = { inbox: url, body: Buffer.from('{}'), signedBy: own.origin, signal: new AbortController().signal };
  await expect(client.deliver({ ...delivery, scheme: 'cavage' })).rejects.toMatchObject(refusal);
  respondWith(302, { location: url });
  await expect(client.fetchDocument(id)).rejects.toMatchObject(refusal);
  respondWith(200, {}, { id: url });
  await expect(client.fetchDocument(id)).rejects.toMatchObject(refusal);
  expect(connect).not.toHaveBeenCalled();
});

test.for<[string, ...Parameters<typeof respondWith>]>([
  ['not allowed', 302, { location: intranet.origin }],
  ['redirects', 302, { location: id }],
  ['content type', 200, { 'content-type': 'application/json' }, { id }],
  ['too large', 200, {}, { id, content: 'x'.repeat(limits.federationDocumentBytesMax) }],
  ['nested too deeply', 200, {}, { id, tag: JSON.parse('['.repeat(100) + ']'.repeat(100)) }],
])('refuses a response with the reason "%s"', async ([reason, ...response]) => {
  respondWith(...response);
  await expect(client.fetchDocument(id)).rejects.toMatchObject({ kind: 'refused', message: expect.stringContaining(reason) });
});

test('gives up on a server that does not respond', async () => {
  peer.intercept = () => {
    void clock.advance(limits.federationTimeoutMs);
    return true;
  };
  await expect(client.fetchDocument(id)).rejects.toMatchObject({ kind: 'unavailable' });
});

function serve(path: string, headers: Record<string, string>, body: string): void {
  peer.intercept = (request, response) => request.url === path && Boolean(response.writeHead(200, headers).end(body));
}

test('finds an address whose domain delegates through host-meta', async () => {
  const { uri, handle } = peer.user('delegated');
  const usual = `${peer.origin}/.well-known/webfinger?resource=acct:${handle}`;
  peer.documents.set(`${peer.origin}/finger?a=1&resource=acct:${handle}`, peer.documents.get(usual)!);
  peer.documents.delete(usual);
  await expect(lookUpAddress(client, handle)).rejects.toMatchObject({ kind: 'missing' });
  serve('/.well-known/host-meta', {}, `<XRD><Link rel="lrdd" template="${peer.origin}/finger?a=1&amp;resource={uri}"/></XRD>`);
  expect((await lookUpAddress(client, handle)).uri).toBe(uri);
});

const alternate = '</other>; rel="next", </font>; rel=preload; crossorigin, </named>; type="application/activity+json"; rel="alternate"';

test.for<[string, Record<string, string>, string]>([
  [
    'its HTML',
    { 'content-type': 'text/html' },
    '<link rel=alternate href=/feed type=text/xml><LINK href="/named" rel="alternate" type="application/activity+json">',
  ],
  ['its header', { 'content-type': 'text/html', link: alternate }, ''],
  [
    'the header of a collection',
    { 'content-type': 'application/activity+json', link: alternate },
    JSON.stringify({ id, type: 'OrderedCollection' }),
  ],
])('finds the object that a page names in %s', async ([, headers, body]) => {
  const note = peer.user('author').note('Found', { id: `${peer.origin}/named` });
  serve('/document', headers, body);
  expect(await fetchDocumentOfPage(client, id)).toEqual(note);
});

test('fetches a key that an actor names by its URI, and accepts it only if the actor owns it', async () => {
  const keyId = `${peer.origin}/keys/1`;
  const [{ uri }, pem] = [peer.user('keyed', { publicKey: keyId }), 'PEM'];
  peer.documents.set(keyId, { id: keyId, owner: uri, publicKeyPem: pem });
  expect(readKeys(await client.fetchDocument(uri))).toEqual([{ id: keyId, pem }]);
  expect(readKeys(await client.fetchDocument(peer.user('thief', { publicKey: keyId }).uri))).toEqual([]);
});
