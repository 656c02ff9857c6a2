import { serverMessage } from '../../../i18n/server-message.ts';

export const pollErrors = {
  'already-voted': serverMessage('error.alreadyVoted'),
  'poll-ended': serverMessage('error.pollEnded'),
  'no-poll': serverMessage('error.noPoll'),
};
