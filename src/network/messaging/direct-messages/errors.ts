import { limits } from '../../../config/limits.ts';

export const directMessageErrors = {
  'message-empty': 'A message needs some text or a picture.',
  'message-too-long': `A message has at most ${limits.messageGraphemesMax} characters, and ${limits.postBytesMax} bytes.`,
  'message-not-found': 'You have no such message.',
  'conversation-closed': 'You cannot write here, because of a block or because the others are gone.',
  'conversation-not-found': 'You have no such conversation.',
};
