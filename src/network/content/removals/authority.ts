/** In whose name a post is removed or restored: a channel's managers, the server key or the site's staff. The rank rises in this order. */
export const removalAuthorities = ['MANAGER', 'SERVER', 'STAFF'] as const;

export type RemovalAuthority = (typeof removalAuthorities)[number];

export const rankOf = (authority: RemovalAuthority | null): number => (authority === null ? -1 : removalAuthorities.indexOf(authority));

/** Whoever may restore a post can read it, so staff get no say over the others' removals: they cannot read private channels. */
export const mayRestore = (authority: RemovalAuthority, removedBy: RemovalAuthority): boolean =>
  authority === removedBy || (authority === 'SERVER' && removedBy === 'MANAGER');
