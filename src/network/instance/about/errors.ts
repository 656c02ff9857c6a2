export const aboutErrors = {
  'site-changed': 'Another operator has changed the site meanwhile. Look at it before you save again.',
};
