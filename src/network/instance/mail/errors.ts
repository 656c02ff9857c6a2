export const mailErrors = {
  'no-mail': 'This site sends no mail. Its moderators can give you a link for a new password.',
};
