export const pollErrors = {
  'already-voted': 'You have voted already.',
  'poll-ended': 'This poll has ended.',
  'no-poll': 'This post has no poll.',
};
