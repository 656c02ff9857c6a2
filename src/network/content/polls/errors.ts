import { serverMessage } from '../../../i18n/server-message.ts';

export const pollErrors = {
  'already-voted': serverMessage('error.alreadyVoted'),
  'poll-ended': serverMessage('error.pollEnded'),
  'cannot-close-others': serverMessage('error.cannotCloseOthers'),
  'no-poll': serverMessage('error.noPoll'),
};
