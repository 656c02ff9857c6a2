import type { IncomingMessage } from 'node:http';
import { describe, expect, test } from 'vitest';
import { clientAddress } from '../../../src/gateway/http/client-info.ts';
import { parseTrustedProxies } from '../../../src/config/addresses/trusted-proxies.ts';

const from = (remoteAddress: string | undefined, forwarded?: string) =>
  ({ socket: { remoteAddress }, headers: forwarded === undefined ? {} : { 'x-forwarded-for': forwarded } }) as unknown as IncomingMessage;
const proxies = parseTrustedProxies(['127.0.0.1', '10.0.0.0/8', '2001:db8:1::/48']);

describe("a client's IP address", () => {
  test('comes from the socket if no proxy is trusted', () => {
    expect(clientAddress(from('192.0.2.7', '203.0.113.9'), undefined)).toBe('192.0.2.7');
    expect(clientAddress(from('127.0.0.1', '203.0.113.9'), parseTrustedProxies([]))).toBe('127.0.0.1');
    expect(clientAddress(from(undefined), proxies)).toBe('');
  });

  test('comes from X-Forwarded-For through a chain of trusted proxies', () => {
    expect(clientAddress(from('127.0.0.1', '203.0.113.9'), proxies)).toBe('203.0.113.9');
    expect(clientAddress(from('::ffff:127.0.0.1', '203.0.113.9'), proxies)).toBe('203.0.113.9');
    expect(clientAddress(from('10.1.2.3', '203.0.113.9, 10.9.9.9'), proxies)).toBe('203.0.113.9');
    expect(clientAddress(from('2001:db8:1::5', '2001:db8:2::7'), proxies)).toBe('2001:db8:2::7');
  });

  test.each([
    ['203.0.113.9:4711', '203.0.113.9'],
    ['[2001:db8:2::7]', '2001:db8:2::7'],
    ['[2001:db8:2::7]:4711', '2001:db8:2::7'],
    ['[::ffff:203.0.113.9]:4711', '203.0.113.9'],
    ['203.0.113.9:4711, 10.9.9.9:80', '203.0.113.9'],
  ])('may have a port or brackets: %s', (forwarded, address) => {
    expect(clientAddress(from('127.0.0.1', forwarded), proxies)).toBe(address);
  });

  test('cannot be spoofed with X-Forwarded-For', () => {
    expect(clientAddress(from('127.0.0.1', '198.51.100.1, 203.0.113.9'), proxies)).toBe('203.0.113.9');
    expect(clientAddress(from('127.0.0.1', '10.0.0.1, 203.0.113.9'), proxies)).toBe('203.0.113.9');
    expect(clientAddress(from('192.0.2.7', '203.0.113.9'), proxies)).toBe('192.0.2.7');
  });

  test("falls back to the proxy's address if the header is missing or invalid", () => {
    for (const invalid of [undefined, '', 'unknown', '203.0.113.9:', '[203.0.113.9', "'; drop table users", ',']) {
      expect(clientAddress(from('127.0.0.1', invalid), proxies)).toBe('127.0.0.1');
    }
    expect(clientAddress(from('127.0.0.1', '203.0.113.9, unknown'), proxies)).toBe('127.0.0.1');
  });
});

test.each(['', 'localhost', '10.0.0.0/33', '10.0.0.0/', '10.0.0.0/8/8', '10.0.0', '::1/129', '*', 'true', '1'])(
  'rejects "%s" as a trusted proxy',
  (entry) => {
    expect(() => parseTrustedProxies([entry])).toThrow(`"${entry}" is neither an IP address nor a network such as 10.0.0.0/8`);
  },
);
