export const quoteErrors = {
  'not-quoted': 'This post quotes none of yours.',
};
