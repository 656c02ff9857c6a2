import { expect, test } from 'vitest';
import { connectionCapacity, filesReserved } from '../../../src/gateway/http/open-files.ts';
import { limits } from '../../../src/config/limits.ts';

const procLimits = (soft: string) =>
  `Limit                     Soft Limit           Hard Limit           Units\nMax processes             7823                 7823                 processes\nMax open files            ${soft}               1048576              files\n`;

test('the connection limit reserves file descriptors for other uses', () => {
  expect(connectionCapacity(procLimits('1048576'))).toBe(limits.connectionsMax);
  expect(connectionCapacity(procLimits('20000'))).toBe(20_000 - filesReserved);
  expect(connectionCapacity(procLimits('256'))).toBe(128);
});

test('the default connection limit applies if the system reports no file limit', () => {
  expect(connectionCapacity('')).toBe(limits.connectionsMax);
  expect(connectionCapacity(procLimits('unlimited'))).toBe(limits.connectionsMax);
});

test('reads the file limit of the current process', () => {
  expect(connectionCapacity()).toBeGreaterThan(0);
  expect(connectionCapacity()).toBeLessThanOrEqual(limits.connectionsMax);
});
