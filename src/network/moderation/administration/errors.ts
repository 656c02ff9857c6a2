export const administrationErrors = {
  'no-link-for-staff': 'Moderators and operators get such a link by e-mail or from the command line.',
};
