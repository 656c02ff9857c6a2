import { expect, test } from 'vitest';
import type { UserId } from '../../../src/events/ids.ts';
import { decider } from '../../../src/network/commands.ts';
import { memoryAfterCollection } from '../../support/heap.ts';

test('the initial actor state takes less than 700 bytes, with all features included', () => {
  const before = memoryAfterCollection().heapUsed;
  const states = Array.from({ length: 20_000 }, () => decider.initial('ada' as UserId));
  expect((memoryAfterCollection().heapUsed - before) / states.length).toBeLessThan(700);
});
