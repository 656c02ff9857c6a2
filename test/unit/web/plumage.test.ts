import { expect, test } from 'vitest';
import { plumageOf } from '../../../src/media/plumage.ts';

test('generates distinct, stable avatars for 300 handles', () => {
  const handles = Array.from({ length: 300 }, (_, index) => `user${index}`);
  // Speckles are too small to distinguish avatars.
  const looks = handles.map((handle) => JSON.stringify({ ...plumageOf(handle), speckles: '' }));
  expect(new Set(looks).size).toBe(handles.length);
  expect(plumageOf('ada')).toEqual(plumageOf('ada'));
});
