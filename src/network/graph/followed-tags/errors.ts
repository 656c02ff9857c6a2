import { limits } from '../../../config/limits.ts';

export const followedTagErrors = {
  'too-many-followed-tags': `You can follow at most ${limits.followedTagsMax} hashtags: unfollow another one first.`,
  'tag-invalid': 'A hashtag has 1 to 100 letters, digits and underscores, and at least one letter.',
};
