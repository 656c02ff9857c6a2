import { limits } from '../../../config/limits.ts';
import { keywordLengthMax, keywordsMax } from './matcher.ts';

export const trackerErrors = {
  'track-invalid': `A tracker needs 1 to ${keywordsMax} keywords. Each must contain a letter or digit, and can have at most ${keywordLengthMax} characters.`,
  'source-not-allowed': 'This tracker source is not configured on the server.',
  'too-many-trackers': `You can have at most ${limits.trackersPerUserMax} running trackers. Stop one first.`,
  'tracker-not-found': 'Tracker not found.',
};
