import { expect, test } from 'vitest';
import { isPublicAddress, parseEndpoint } from '../../../../src/network/feeds/web-push/endpoint.ts';

test('accepts only HTTPS endpoints with a domain name, or a push service that the operator allows', () => {
  const good = ['https://push.example.org/a?b', 'http://push.internal:8082/a'];
  const bad =
    `http://push.example.org http://push.internal:8083 blob:http://push.internal:8082/a https://localhost https://127.0.0.1 https://0x7f.0x1
    https://2130706433 https://[::1] https://a:b@push.example.org nothing https://push.example.org/${'a'.repeat(2_000)}`.split(/\s+/);
  expect([...good, ...bad].filter((text) => parseEndpoint(text, ['http://push.internal:8082']))).toEqual(good);
});

test('recognizes private IP addresses in every notation', () => {
  const good = ['172.32.0.1', '100.128.0.1', '2a00::1'];
  const bad = `0.0.0.0 127.0.0.1 10.1.2.3 172.31.0.1 192.168.1.1 169.254.0.1 100.64.0.1 255.255.255.255
    :: ::1 ::ffff:127.0.0.1 64:ff9b::7f00:1 2002:7f00:1:: fd00::1 fe80::1 ff02::1 nothing`.split(/\s+/);
  expect([...good, ...bad].filter(isPublicAddress)).toEqual(good);
});
