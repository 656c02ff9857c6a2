import { limits } from '../../../config/limits.ts';
import { serverMessage } from '../../../i18n/server-message.ts';

export const reactionErrors = {
  'emoji-not-allowed': 'This site does not offer that emoji. The message lists those that it offers, and so does `About.reactionEmojis`.',
  'invalid-emoji': 'An entry of the list is not exactly one Unicode emoji. The message names it.',
  'too-many-emojis': serverMessage('error.tooManyEmojis', { max: limits.reactionEmojisMax }),
};
