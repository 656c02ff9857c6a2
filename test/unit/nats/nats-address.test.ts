import { expect, it } from 'vitest';
import { parseNatsAddress } from '../../../src/platform/nats/nats-address.ts';
import { toNatsUnreachable } from '../../../src/platform/nats/nats-unreachable.ts';

it('parses NATS server URLs and extracts their credentials', () => {
  expect(parseNatsAddress('nats://127.0.0.1:4333')).toEqual({ server: '127.0.0.1:4333', tls: false });
  expect(parseNatsAddress('example')).toEqual({ server: 'example:4222', tls: false });
  expect(parseNatsAddress('tls://a:b%40c@[::1]')).toEqual({ server: '[::1]:4222', tls: true, user: 'a', pass: 'b@c' });
  expect(parseNatsAddress('nats://secret@host')).toEqual({ server: 'host:4222', tls: false, token: 'secret' });
  for (const invalid of ['ws://host', 'nats://', 'nats://host:port', 'nats://a%ff@host'])
    expect(() => parseNatsAddress(invalid)).toThrow(/NATS server URL/);
});

it('explains each kind of connection failure', () => {
  const messageFor = (code: string) => toNatsUnreachable(['h:1', 'h:2'], Object.assign(new Error('odd'), { code })).message;
  expect(messageFor('CONNECTION_REFUSED')).toContain('nats://h:1, nats://h:2 (connection refused): start nats-server');
  expect(messageFor('BAD_CREDS')).toContain('rejected the credentials');
  expect(messageFor('TLS')).toContain('certificate');
  expect(messageFor('TIMEOUT')).toContain('firewall');
  expect(messageFor('ENOTFOUND')).toContain('(odd)');
  expect(toNatsUnreachable(['h:1'], 'text').message).toContain('no reason given');
});
