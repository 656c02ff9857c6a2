import { expect, test } from 'vitest';
import { clientSubnet } from '../../../src/gateway/attempts/client-network.ts';

test('keys rate limits by IPv4 address or IPv6 /64 prefix', () => {
  expect(clientSubnet('192.0.2.7')).toBe('192.0.2.7');
  expect(clientSubnet('::ffff:192.0.2.7')).toBe('192.0.2.7');
  expect(clientSubnet('2001:db8:1:2:3:4:5:6')).toBe('2001:db8:1:2::/64');
  expect(clientSubnet('2001:0db8:1:2::9')).toBe('2001:db8:1:2::/64');
  expect(clientSubnet('2001:db8::1')).toBe('2001:db8:0:0::/64');
  expect(clientSubnet('::1')).toBe('0:0:0:0::/64');
  expect(clientSubnet('fe80::1%eth0')).toBe('fe80:0:0:0::/64');
});
