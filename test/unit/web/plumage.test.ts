import { expect, test } from 'vitest';
import { plumageOf } from '../../../web/ui/plumage.ts';

test('people who meet have birds of their own', () => {
  const people = Array.from({ length: 300 }, (_, index) => `user${index}`);
  // Nobody tells birds apart by their speckles alone.
  const looks = people.map((handle) => JSON.stringify({ ...plumageOf(handle), speckles: '' }));
  expect(new Set(looks).size).toBe(people.length);
  expect(plumageOf('ada')).toEqual(plumageOf('ada'));
});
