import { expect, test } from 'vitest';
import { isPublicAddress } from '../../../src/platform/http/public-address.ts';

test('recognizes private IP addresses in every notation', () => {
  const good = ['172.32.0.1', '100.128.0.1', '2a00::1'];
  const bad = `0.0.0.0 127.0.0.1 10.1.2.3 172.31.0.1 192.168.1.1 169.254.0.1 100.64.0.1 255.255.255.255
    :: ::1 ::ffff:127.0.0.1 64:ff9b::7f00:1 2002:7f00:1:: fd00::1 fe80::1 ff02::1 nothing`.split(/\s+/);
  expect([...good, ...bad].filter(isPublicAddress)).toEqual(good);
});
