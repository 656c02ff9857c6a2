import type { IncomingMessage } from 'node:http';
import { describe, expect, test } from 'vitest';
import { Origins } from '../../../src/gateway/http/origins.ts';
import { parseOrigin, parsePublicUrl } from '../../../src/config/addresses/origin.ts';

const request = (headers: IncomingMessage['headers']) => ({ headers }) as IncomingMessage;

describe('an origin', () => {
  test.each([
    ['https://app.example.org', 'https://app.example.org'],
    [' HTTPS://App.Example.org:443/ ', 'https://app.example.org'],
    ['http://localhost:5173', 'http://localhost:5173'],
    ['https://müller.example', 'https://xn--mller-kva.example'],
    ['capacitor://localhost', 'capacitor://localhost'],
    ['chrome-extension://abcdef', 'chrome-extension://abcdef'],
    ['null', 'null'],
    ['*', '*'],
  ])('is read as browsers write it: %s', (text, origin) => {
    expect(parseOrigin(text)).toBe(origin);
  });

  test.each(['app.example.org', 'https://app.example.org/page', 'https://*.example.org', 'https://me:secret@example.org', '', 'https://'])(
    'is refused when it is none: "%s"',
    (text) => {
      expect(() => parseOrigin(text)).toThrow(
        'is not a valid origin: use a URL without a path, such as https://app.example.org, or * for any origin',
      );
    },
  );
});

test('the public address may have a path, and nothing else', () => {
  expect(parsePublicUrl('https://Example.org/')).toBe('https://example.org');
  expect(parsePublicUrl('https://example.org/starling/')).toBe('https://example.org/starling');
  for (const text of ['example.org', 'ftp://example.org', 'https://example.org/?a', 'https://me:x@example.org'])
    expect(() => parsePublicUrl(text)).toThrow('is not a valid site URL');
});

describe('a WebSocket may be opened', () => {
  const own = new Origins({ origins: [] });
  test('by pages of the gateway itself, and by all that is no page', () => {
    expect(own.canOpenWebSocket(request({ host: 'localhost:8080' }))).toBe(true);
    expect(own.canOpenWebSocket(request({ host: 'localhost:8080', origin: 'http://localhost:8080' }))).toBe(true);
    // A proxy that ends TLS.
    expect(own.canOpenWebSocket(request({ host: 'example.org:443', origin: 'https://example.org' }))).toBe(true);
    expect(own.canOpenWebSocket(request({ host: 'localhost:8080', origin: 'http://localhost:5173' }))).toBe(false);
    expect(own.canOpenWebSocket(request({ host: 'localhost:8080', origin: 'null' }))).toBe(false);
  });

  test('by pages of the public address, also where a proxy has changed Host', () => {
    const behindProxy = new Origins({ origins: [], publicUrl: 'https://example.org/starling' });
    expect(behindProxy.canOpenWebSocket(request({ host: '10.0.0.7:8080', origin: 'https://example.org' }))).toBe(true);
    expect(behindProxy.canOpenWebSocket(request({ host: '10.0.0.7:8080', origin: 'https://example.com' }))).toBe(false);
  });

  test('by pages of the allowed origins', () => {
    const two = new Origins({ origins: ['https://app.example.org', 'null'] });
    expect(two.canOpenWebSocket(request({ host: 'x', origin: 'https://app.example.org' }))).toBe(true);
    expect(two.canOpenWebSocket(request({ host: 'x', origin: 'null' }))).toBe(true);
    expect(two.canOpenWebSocket(request({ host: 'x', origin: 'http://app.example.org' }))).toBe(false);
    expect(new Origins({ origins: ['*'] }).canOpenWebSocket(request({ host: 'x', origin: 'https://anything.example' }))).toBe(true);
  });
});
