export const followErrors = {
  'cannot-follow-self': 'You cannot follow yourself.',
};
