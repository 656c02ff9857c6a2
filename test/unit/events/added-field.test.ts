import { expect, test } from 'vitest';
import { encodeEvent, generationOf } from '../../../src/events/codec.ts';
import { eventTypes } from '../../../src/network/events.ts';

test('an event needs its new version only if it uses the added field', () => {
  const failed = { type: 'ScheduledPostFailed', scheduleId: 'id' as never, code: 'post-rejected' } as const;
  const stored = [failed, { ...failed, ruleMessage: 'No.' }].map((event) => [
    generationOf(event, eventTypes),
    encodeEvent(event, eventTypes),
  ]);
  expect(stored).toEqual([
    [5, ['ScheduledPostFailed', 1, 'id', 'post-rejected']],
    [6, ['ScheduledPostFailed', 2, 'id', 'post-rejected', 'No.']],
  ]);
});
