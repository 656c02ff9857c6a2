import { limits } from '../../../config/limits.ts';
import { keywordLengthMax, keywordsMax } from './matcher.ts';

export const trackerErrors = {
  'track-invalid': `A tracker has 1 to ${keywordsMax} keywords, each with a letter or digit and at most ${keywordLengthMax} characters.`,
  'source-not-allowed': 'The operator has configured no such source.',
  'too-many-trackers': `At most ${limits.trackersPerUserMax} of your trackers can run: stop another one first.`,
  'tracker-not-found': 'You have no such tracker.',
};
