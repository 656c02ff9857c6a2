import { limits } from '../../../config/limits.ts';

export const pinErrors = {
  'cannot-pin-others': 'Only its author can pin a post.',
  'too-many-pins': `At most ${limits.pinsMax} posts can be pinned: unpin another one first.`,
};
