/** The standard paragraphs of the privacy page, which follow the operators' own text. */
export const privacyParagraphs = [
  'privacy.public',
  'privacy.followersOnly',
  'privacy.messages',
  'privacy.browser',
  'privacy.deletion',
] as const;
