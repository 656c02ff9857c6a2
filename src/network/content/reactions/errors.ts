import { limits } from '../../../config/limits.ts';
import { serverMessage } from '../../../i18n/server-message.ts';
import { reactionEmojis } from './setting.ts';

export const reactionErrors = {
  // The use cases fill in the site's own list, and the entry that is invalid.
  'emoji-not-allowed': serverMessage('error.emojiNotAllowed', { emojis: reactionEmojis.empty.value.join(' ') }),
  'invalid-emoji': serverMessage('error.invalidEmoji', { text: '…' }),
  'too-many-emojis': serverMessage('error.tooManyEmojis', { max: limits.reactionEmojisMax }),
};
