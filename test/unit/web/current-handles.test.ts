import { expect, test } from 'vitest';
import { withCurrentHandles } from '../../../web/site/model/current-handles.ts';

test('mentions get their users’ current handles, and the rest of the text stays', () => {
  const text = '🐦 @ann, @Bob, @cy and @nobody';
  const range = (written: string, handle: string) => {
    const start = text.indexOf(written);
    return { start, end: start + written.length, user: { handle } };
  };
  const mentionRanges = [range('@ann', 'ann.smith'), range('@Bob', 'bob'), range('@cy', 'ann')];
  expect(withCurrentHandles({ text, mentionRanges })).toBe('🐦 @ann.smith, @Bob, @ann and @nobody');
});
