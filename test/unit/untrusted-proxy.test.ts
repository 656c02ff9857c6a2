import type { IncomingMessage } from 'node:http';
import { expect, test } from 'vitest';
import { parseTrustedProxies } from '../../src/config/addresses/trusted-proxies.ts';
import { findUntrustedProxy } from '../../src/gateway/http/client-info.ts';

test.for([
  ['an untrusted peer that sends the header', '::ffff:10.0.0.9', '8.8.8.8', '10.0.0.9'],
  ['a private address behind a trusted proxy', '10.0.0.2', '8.8.8.8, 10.0.0.1', '10.0.0.1'],
  ['no client of a trusted proxy', '10.0.0.2', '10.0.0.7', undefined],
  ['no public client that sends a header of its own', '10.0.0.2', '10.0.0.1, 8.8.8.8', undefined],
  ['no text that is not an address', '10.0.0.2', '8.8.8.8, unknown', undefined],
] as const)('the warning about an untrusted proxy names %s', ([, remoteAddress, forwarded, expected]) => {
  const request = { socket: { remoteAddress }, headers: { 'x-forwarded-for': forwarded } } as unknown as IncomingMessage;
  expect(findUntrustedProxy(request, parseTrustedProxies(['10.0.0.2']))).toBe(expected);
});
