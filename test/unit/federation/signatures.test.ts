import { generateKeyPairSync } from 'node:crypto';
import { cavage, createSigner, createVerifier, httpbis } from 'http-message-signatures';
import { describe, expect, test } from 'vitest';
import { importKey } from '../../../src/network/federation/protocol/keys.ts';
import { signatureHeaders } from '../../../src/network/federation/protocol/signatures/sign.ts';
import type { SignedRequest } from '../../../src/network/federation/protocol/signatures/signature.ts';
import { isSignedWith, readSignature } from '../../../src/network/federation/protocol/signatures/verify.ts';
import { readRecordings } from '../../support/federation/recordings.ts';

const { privateKey, publicKey } = generateKeyPairSync('rsa', { modulusLength: 2_048 });
const keyId = 'https://sender.example/ada#main-key';
const url = new URL('https://receiver.example/inbox');
const body = Buffer.from('{"type":"Like"}');
const now = Date.now();

const isValid = (request: SignedRequest, time = now, key = publicKey) => isSignedWith(readSignature(request, time), key);

describe.each([
  ['cavage', cavage, 'digest'],
  ['rfc9421', httpbis, 'content-digest'],
] as const)('%s', (scheme, library, digestHeader) => {
  const headers = signatureHeaders(scheme, { keyId, privateKey }, { url, body, now });
  const request = { method: 'POST', origin: url.origin, target: '/inbox', headers, body };

  test('another implementation accepts our signature', async () => {
    const keyLookup = async () => ({ verify: createVerifier(publicKey, 'rsa-v1_5-sha256') });
    expect(await library.verifyMessage({ keyLookup }, { method: 'POST', url, headers })).toBe(true);
  });

  test('a signature holds only for its server, path, method, body and time', () => {
    expect(isValid(request)).toBe(true);
    for (const change of [{ origin: 'https://other.example' }, { target: '/actor/inbox' }, { method: 'PUT' }])
      expect(isValid({ ...request, ...change })).toBe(false);
    expect(() => isValid({ ...request, body: Buffer.from('{}') })).toThrow('hash of the body');
    for (const hours of [-2, 2]) expect(() => isValid(request, now + hours * 3_600_000)).toThrow('clock');
  });

  test('a proxy may rewrite the Host header', () => {
    expect(isValid({ ...request, headers: { ...headers, host: '127.0.0.1:4000' } })).toBe(true);
  });

  test('a digest that is not signed is refused', async () => {
    const fields = scheme === 'cavage' ? ['@request-target', 'host', 'date'] : ['@method', '@target-uri'];
    const unsigned = { host: url.host, date: headers['date']!, [digestHeader]: headers[digestHeader]! };
    const signed = await (library as typeof cavage).signMessage(
      { key: createSigner(privateKey, 'rsa-v1_5-sha256', keyId), fields },
      { method: 'POST', url, headers: unsigned },
    );
    expect(() => isValid({ ...request, headers: Object.fromEntries(new Headers(signed.headers)) })).toThrow(`must cover ${digestHeader}`);
  });

  test.each(['', '=', 'keyId="', 'sig1=('])('the header %j is refused with a reason', (signature) => {
    expect(() => isValid({ ...request, headers: { ...headers, signature } })).toThrow(/^The Signature/);
  });
});

test('a GET may be signed with or without its query', () => {
  for (const path of ['/outbox', '/outbox?page=1']) {
    const headers = signatureHeaders('cavage', { keyId, privateKey }, { url: new URL(path, url), now });
    expect(isValid({ method: 'GET', origin: url.origin, target: '/outbox?page=1', headers })).toBe(true);
  }
});

test('a short RSA key is refused', () => {
  const weak = generateKeyPairSync('rsa', { modulusLength: 1_024 }).publicKey;
  expect(importKey(weak.export({ type: 'spki', format: 'pem' }))).toBeUndefined();
});

test.for(['GoToSocial', 'snac2', 'Fedify', 'NodeBB'])('recorded requests of %s verify', (name) => {
  const recordings = readRecordings().filter(({ software }) => software.startsWith(name));
  expect(recordings).not.toEqual([]);
  for (const { method, url: target, headers, publicKeyPem, body: text } of recordings) {
    const request = { method, origin: `https://${headers['host']}`, target, headers, body: Buffer.from(text) };
    const [time, key] = [Date.parse(headers['date']!), importKey(publicKeyPem)!];
    expect([isValid(request, time, key), isValid({ ...request, target: '/other' }, time, key)]).toEqual([true, false]);
  }
});
