import type { IncomingMessage } from 'node:http';
import { expect, test } from 'vitest';
import { parseTrustedProxies } from '../../src/config/addresses/trusted-proxies.ts';
import { hasUntrustedProxy } from '../../src/gateway/http/client-info.ts';

test.for([
  ['an untrusted peer that sends the header', '::ffff:10.0.0.9', '8.8.8.8', true],
  ['a private address behind a trusted proxy', '10.0.0.2', '8.8.8.8, 10.0.0.1', true],
  ['no client of a trusted proxy', '10.0.0.2', '10.0.0.7', false],
  ['no public client that sends a header of its own', '10.0.0.2', '10.0.0.1, 8.8.8.8', false],
  ['no text that is not an address', '10.0.0.2', '8.8.8.8, unknown', false],
] as const)('counts %s as an untrusted proxy', ([, remoteAddress, forwarded, expected]) => {
  const request = { socket: { remoteAddress }, headers: { 'x-forwarded-for': forwarded } } as unknown as IncomingMessage;
  expect(hasUntrustedProxy(request, parseTrustedProxies(['10.0.0.2']))).toBe(expected);
});
