import { defineIdEvent } from '../../../events/event-types.ts';
import type { UserId } from '../../../events/ids.ts';

// Only the moderator role is recorded. Operators are named by a setting.

export type RoleGiven = { readonly type: 'RoleGiven'; readonly by: UserId };
export type RoleTaken = { readonly type: 'RoleTaken'; readonly by: UserId };

export const roleEvents = {
  RoleGiven: defineIdEvent<RoleGiven>('RoleGiven', 'by', 4),
  RoleTaken: defineIdEvent<RoleTaken>('RoleTaken', 'by', 4),
};
