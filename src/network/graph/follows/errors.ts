export const followErrors = {
  'cannot-follow-self': 'Nobody can follow themselves.',
};
