const subjects = ['accounts', 'blocks', 'bookmarks', 'favourites', 'filters', 'follows', 'lists', 'mutes', 'notifications', 'statuses'];

export const knownScopes = [
  'read',
  'write',
  'follow',
  'push',
  'profile',
  ...[...subjects, 'search'].map((subject) => `read:${subject}`),
  ...[...subjects, 'conversations', 'media', 'reports'].map((subject) => `write:${subject}`),
];

/** Mastodon scopes that some apps always request. They are accepted but not granted. */
const unsupportedScopes = /^(?:admin:.*|crypto|\w+:collections)$/;

/** Returns undefined if a scope is unknown or exceeds `allowed`. `+` is also a separator, because some apps double-encode spaces. */
export function parseScopes(text: string | null | undefined, allowed: readonly string[] = knownScopes): string[] | undefined {
  const scopes = [...new Set(text?.match(/[^\s+]+/g) ?? ['read'])].filter((scope) => !unsupportedScopes.test(scope));
  return scopes.length > 0 && scopes.every((scope) => knownScopes.includes(scope) && covers(allowed, scope)) ? scopes : undefined;
}

export function covers(scopes: readonly string[], needed: string): boolean {
  return scopes.some(
    (granted) =>
      granted === needed ||
      needed.startsWith(`${granted}:`) ||
      (granted === 'follow' && /:(?:follows|blocks|mutes)$/.test(needed)) ||
      (needed === 'profile' && (granted === 'read' || granted === 'read:accounts')),
  );
}
