export const rateLimitErrors = {
  'too-fast': 'This account has done too much within an hour. Try again later.',
};
