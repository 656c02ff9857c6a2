/** Pass it as the setting `serverKeys`, and use it in place of a token. */
export const serverKey = 'a-server-key-that-is-only-for-tests';
