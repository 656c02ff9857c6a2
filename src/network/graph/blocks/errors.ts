import { serverMessage } from '../../../i18n/server-message.ts';

export const blockErrors = {
  'cannot-block-self': 'You cannot block yourself.',
  'cannot-mute-self': 'You cannot mute yourself.',
  blocked: serverMessage('error.blocked'),
};
