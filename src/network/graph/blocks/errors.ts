export const blockErrors = {
  'cannot-block-self': 'Nobody can block themselves.',
  'cannot-mute-self': 'Nobody can mute themselves.',
  blocked: 'One of the two blocks the other.',
};
