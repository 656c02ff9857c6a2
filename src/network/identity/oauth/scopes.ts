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

/** Mastodon has these, and some apps always ask for them. They are left out of what is granted. */
const unsupportedScopes = /^(?:admin:.*|crypto|\w+:collections)$/;

/** Undefined if one is unknown, or goes beyond `allowed`. Some apps encode the spaces twice. */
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
