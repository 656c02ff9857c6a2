export const passkeyErrors = {
  'too-many-passkeys': 'You have too many passkeys. Remove one first.',
};
