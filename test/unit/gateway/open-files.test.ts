import { expect, test } from 'vitest';
import { connectionCapacity, filesReserved } from '../../../src/gateway/http/open-files.ts';
import { limits } from '../../../src/config/limits.ts';

const saying = (soft: string) =>
  `Limit                     Soft Limit           Hard Limit           Units\nMax processes             7823                 7823                 processes\nMax open files            ${soft}               1048576              files\n`;

test('connections leave files for everything else', () => {
  expect(connectionCapacity(saying('1048576'))).toBe(limits.connectionsMax);
  expect(connectionCapacity(saying('20000'))).toBe(20_000 - filesReserved);
  expect(connectionCapacity(saying('256'))).toBe(128);
});

test('connections have their own limit where the system tells none', () => {
  expect(connectionCapacity('')).toBe(limits.connectionsMax);
  expect(connectionCapacity(saying('unlimited'))).toBe(limits.connectionsMax);
});

test('the limits of this very process can be read', () => {
  expect(connectionCapacity()).toBeGreaterThan(0);
  expect(connectionCapacity()).toBeLessThanOrEqual(limits.connectionsMax);
});
