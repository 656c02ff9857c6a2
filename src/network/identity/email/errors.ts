export const emailErrors = {
  'link-invalid': 'This link is used, too old or incomplete.',
};
