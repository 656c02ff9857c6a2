import { expect, test } from 'vitest';
import { parseEndpoint } from '../../../../src/network/feeds/web-push/endpoint.ts';

test('accepts only HTTPS endpoints with a domain name, or a push service that the operator allows', () => {
  const good = ['https://push.example.org/a?b', 'http://push.internal:8082/a'];
  const bad =
    `http://push.example.org http://push.internal:8083 blob:http://push.internal:8082/a https://localhost https://127.0.0.1 https://0x7f.0x1
    https://2130706433 https://[::1] https://a:b@push.example.org nothing https://push.example.org/${'a'.repeat(2_000)}`.split(/\s+/);
  expect([...good, ...bad].filter((text) => parseEndpoint(text, ['http://push.internal:8082']))).toEqual(good);
});
