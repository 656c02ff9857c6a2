import { limits } from '../../../config/limits.ts';
import { serverMessage } from '../../../i18n/server-message.ts';

export const pinErrors = {
  'cannot-pin-others': 'You can only pin your own posts.',
  'too-many-pins': serverMessage('error.tooManyPins', { max: limits.pinsMax }),
};
