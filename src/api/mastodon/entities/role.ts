import type { Role } from '../../../network/identity/roles/roles.ts';

/** The ids are those of Mastodon's default roles. */
const badges = {
  OPERATOR: { id: '3', name: 'Admin', color: '' },
  MODERATOR: { id: '1', name: 'Moderator', color: '' },
} as const;

const everyone = { id: '-99', name: '', color: '' } as const;

export type RoleBadge = (typeof badges)[Role];

export const toRoleBadges = (role: Role | null): RoleBadge[] => (role ? [badges[role]] : []);

/** It has no permissions, because apps would otherwise offer Mastodon's admin API. */
export function toOwnRole([badge]: readonly RoleBadge[]) {
  return { ...(badge ?? everyone), permissions: '0', highlighted: badge !== undefined };
}
