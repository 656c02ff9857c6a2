export const mediaErrors = {
  'media-not-found': 'You have no such picture, or it was not used for a day. Upload it again.',
};
