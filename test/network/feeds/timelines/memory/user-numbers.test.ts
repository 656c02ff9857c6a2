import { expect, test } from 'vitest';
import type { UserId } from '../../../../../src/events/ids.ts';
import { UserNumbers } from '../../../../../src/network/feeds/timelines/memory/user-numbers.ts';
import { seededRandom } from '../../../../../src/platform/random.ts';

test('assigns consecutive, stable numbers to user ids', () => {
  const random = seededRandom(1);
  const numbers = new UserNumbers();
  // Some ids share their first half, to force hash collisions.
  const halves = Array.from({ length: 50 }, () => Buffer.from(random.bytes(8)).toString('hex'));
  const ids = Array.from({ length: 10_000 }, (_, user) => {
    const hex =
      user % 3 === 0 ? halves[user % 50]! + Buffer.from(random.bytes(8)).toString('hex') : Buffer.from(random.bytes(16)).toString('hex');
    return hex.replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-') as UserId;
  });
  const bytes = Buffer.from(ids.join('').replaceAll('-', ''), 'hex');
  const users = [...ids.keys()];
  expect(users.map((user) => (user % 2 === 0 ? numbers.of(ids[user]!) : numbers.ofBytes(bytes, 16 * user)))).toEqual(users);
  expect(numbers.size).toBe(ids.length);
  expect(ids.map((id) => numbers.of(id))).toEqual(users);
  expect(users.map((user) => numbers.ofBytes(bytes, 16 * user))).toEqual(users);
  expect(users.map((user) => numbers.idOf(user))).toEqual(ids);
});
