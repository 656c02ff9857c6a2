import type { IncomingMessage } from 'node:http';
import { describe, expect, test } from 'vitest';
import { Origins } from '../../../src/gateway/http/origins.ts';
import { parseOrigin, parsePublicUrl } from '../../../src/config/addresses/origin.ts';

const request = (headers: IncomingMessage['headers']) => ({ headers }) as IncomingMessage;

describe('parseOrigin', () => {
  test.each([
    ['https://app.example.org', 'https://app.example.org'],
    [' HTTPS://App.Example.org:443/ ', 'https://app.example.org'],
    ['http://localhost:5173', 'http://localhost:5173'],
    ['https://müller.example', 'https://xn--mller-kva.example'],
    ['capacitor://localhost', 'capacitor://localhost'],
    ['chrome-extension://abcdef', 'chrome-extension://abcdef'],
    ['null', 'null'],
    ['*', '*'],
  ])('normalizes %s as browsers do', (text, origin) => {
    expect(parseOrigin(text)).toBe(origin);
  });

  test.each(['app.example.org', 'https://app.example.org/page', 'https://*.example.org', 'https://me:secret@example.org', '', 'https://'])(
    'rejects "%s"',
    (text) => {
      expect(() => parseOrigin(text)).toThrow(
        'is not a valid origin: use a URL without a path, such as https://app.example.org, or * for any origin',
      );
    },
  );
});

test('the public URL must be an HTTP or HTTPS URL without a query or credentials', () => {
  expect(parsePublicUrl('https://Example.org/')).toBe('https://example.org');
  expect(parsePublicUrl('https://example.org/starling/')).toBe('https://example.org/starling');
  for (const text of ['example.org', 'ftp://example.org', 'https://example.org/?a', 'https://me:x@example.org'])
    expect(() => parsePublicUrl(text)).toThrow('is not a valid site URL');
});

describe('the WebSocket origin check', () => {
  const own = new Origins({ origins: [] });
  test('allows same-origin pages and clients that send no origin', () => {
    expect(own.canOpenWebSocket(request({ host: 'localhost:8080' }))).toBe(true);
    expect(own.canOpenWebSocket(request({ host: 'localhost:8080', origin: 'http://localhost:8080' }))).toBe(true);
    // A proxy that terminates TLS.
    expect(own.canOpenWebSocket(request({ host: 'example.org:443', origin: 'https://example.org' }))).toBe(true);
    expect(own.canOpenWebSocket(request({ host: 'localhost:8080', origin: 'http://localhost:5173' }))).toBe(false);
    expect(own.canOpenWebSocket(request({ host: 'localhost:8080', origin: 'null' }))).toBe(false);
  });

  test('allows the origin of the public URL, even if a proxy has changed the Host header', () => {
    const behindProxy = new Origins({ origins: [], publicUrl: 'https://example.org/starling' });
    expect(behindProxy.canOpenWebSocket(request({ host: '10.0.0.7:8080', origin: 'https://example.org' }))).toBe(true);
    expect(behindProxy.canOpenWebSocket(request({ host: '10.0.0.7:8080', origin: 'https://example.com' }))).toBe(false);
  });

  test('allows the configured origins', () => {
    const two = new Origins({ origins: ['https://app.example.org', 'null'] });
    expect(two.canOpenWebSocket(request({ host: 'x', origin: 'https://app.example.org' }))).toBe(true);
    expect(two.canOpenWebSocket(request({ host: 'x', origin: 'null' }))).toBe(true);
    expect(two.canOpenWebSocket(request({ host: 'x', origin: 'http://app.example.org' }))).toBe(false);
    expect(new Origins({ origins: ['*'] }).canOpenWebSocket(request({ host: 'x', origin: 'https://anything.example' }))).toBe(true);
  });
});
