import { limits } from '../../../config/limits.ts';

export const postErrors = {
  'not-the-author': 'Only its author can delete a post.',
  'post-empty': 'A post needs some text.',
  'post-too-long': `A post has at most ${limits.postGraphemesMax} characters, and ${limits.postBytesMax} bytes.`,
  'post-closed': 'A post for followers cannot be reposted or quoted.',
};
